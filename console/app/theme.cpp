#include "console/app/theme.h"

#include "console/app/desktop.h"
#include "console/style/colours.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"

#include <QApplication>
#include <QFile>
#include <QFontInfo>
#include <QKeyEvent>
#include <QMenu>
#include <QPixmapCache>
#include <QProxyStyle>
#include <QRegularExpression>
#include <QSpinBox>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

bool takesWheelAsInput(const QObject *object)
{
    return object->inherits("QComboBox") || object->inherits("QAbstractSpinBox");
}

/// Adjusts the Fusion style:
/// - Message boxes, including Qt's own, use the console's icons.
/// - Access keys are only underlined in menus or while Alt is held.
/// - The mouse wheel doesn't change a field's value.
/// - A spin box selects its number when it gets the focus, so that typing replaces it.
class ConsoleStyle final : public QProxyStyle
{
public:
    ConsoleStyle() : QProxyStyle(u"Fusion"_s) { qApp->installEventFilter(this); }

    int styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                  QStyleHintReturn *more) const override
    {
        if (hint == SH_UnderlineShortcut)
            return m_isAltHeld || qobject_cast<const QMenu *>(widget) ? 1 : 0;
        // A menu-style popup would get a second frame.
        if (hint == SH_ComboBox_Popup)
            return 0;
        return QProxyStyle::styleHint(hint, option, widget, more);
    }

    using QProxyStyle::polish;

    void polish(QWidget *widget) override
    {
        QProxyStyle::polish(widget);
        if (takesWheelAsInput(widget) && widget->focusPolicy() == Qt::WheelFocus)
            widget->setFocusPolicy(Qt::StrongFocus);
    }

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        const QEvent::Type type = event->type();
        if (type == QEvent::Wheel && takesWheelAsInput(watched)) {
            // Pass the event on to the form, so that it scrolls instead.
            event->ignore();
            return true;
        }
        if (auto *number = type == QEvent::FocusIn ? qobject_cast<QSpinBox *>(watched) : nullptr) {
            // A click positions the cursor after this event, so in that case select the text later.
            const bool isClick =
                static_cast<QFocusEvent *>(event)->reason() == Qt::MouseFocusReason;
            QMetaObject::invokeMethod(number, &QSpinBox::selectAll,
                                      isClick ? Qt::QueuedConnection : Qt::DirectConnection);
        }
        const bool isAlt = (type == QEvent::KeyPress || type == QEvent::KeyRelease) &&
                           static_cast<QKeyEvent *>(event)->key() == Qt::Key_Alt;
        const bool isHeld = type == QEvent::KeyPress;
        if ((isAlt || type == QEvent::WindowDeactivate) &&
            std::exchange(m_isAltHeld, isHeld) != isHeld) {
            for (QWidget *window : QApplication::topLevelWidgets())
                window->update();
        }
        return QProxyStyle::eventFilter(watched, event);
    }

    QIcon standardIcon(StandardPixmap which, const QStyleOption *option,
                       const QWidget *widget) const override
    {
        if (which == SP_MessageBoxQuestion || which == SP_MessageBoxInformation)
            return icon(u"info"_s, Tone::Info);
        if (which == SP_MessageBoxWarning)
            return icon(u"warning"_s, Tone::Warning);
        if (which == SP_MessageBoxCritical)
            return icon(u"error"_s, Tone::Bad);
        return QProxyStyle::standardIcon(which, option, widget);
    }

    int pixelMetric(PixelMetric metric, const QStyleOption *option,
                    const QWidget *widget) const override
    {
        constexpr int messageIconSize = 32;
        return metric == PM_MessageBoxIconSize ? messageIconSize
                                               : QProxyStyle::pixelMetric(metric, option, widget);
    }

private:
    bool m_isAltHeld = false;
};

QPalette paletteOf(const Colours &colours)
{
    QPalette palette;
    palette.setColor(QPalette::Window, colours.window);
    palette.setColor(QPalette::WindowText, colours.text);
    palette.setColor(QPalette::Base, colours.surface);
    palette.setColor(QPalette::AlternateBase, colours.alternate);
    palette.setColor(QPalette::Text, colours.text);
    palette.setColor(QPalette::PlaceholderText, colours.muted);
    palette.setColor(QPalette::Button, colours.surface);
    palette.setColor(QPalette::ButtonText, colours.text);
    palette.setColor(QPalette::BrightText, colours.bad);
    palette.setColor(QPalette::Highlight, colours.accent);
    palette.setColor(QPalette::HighlightedText, colours.accentText);
    palette.setColor(QPalette::Link, colours.accent);
    palette.setColor(QPalette::LinkVisited, colours.accent);
    palette.setColor(QPalette::ToolTipBase, colours.surface);
    palette.setColor(QPalette::ToolTipText, colours.text);
    palette.setColor(QPalette::Mid, colours.border);
    palette.setColor(QPalette::Dark, colours.borderStrong);
    palette.setColor(QPalette::Light, colours.surface);
    for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
        palette.setColor(QPalette::Disabled, role, colours.disabled);
    return palette;
}

QString styleSheetOf(const Colours &colours, bool isDark)
{
    const std::pair<QString, QColor> words[] = {
        {u"window"_s, colours.window},
        {u"surface"_s, colours.surface},
        {u"alternate"_s, colours.alternate},
        {u"hover"_s, colours.hover},
        {u"border"_s, colours.border},
        {u"borderStrong"_s, colours.borderStrong},
        {u"text"_s, colours.text},
        {u"muted"_s, colours.muted},
        {u"disabled"_s, colours.disabled},
        {u"accent"_s, colours.accent},
        {u"accentHover"_s, colours.accentHover},
        {u"accentText"_s, colours.accentText},
        {u"selection"_s, colours.selection},
        {u"good"_s, colours.good},
        {u"goodBack"_s, colours.goodBack},
        {u"amber"_s, colours.amber},
        {u"amberBack"_s, colours.amberBack},
        {u"bad"_s, colours.bad},
        {u"badBack"_s, colours.badBack},
        {u"info"_s, colours.info},
        {u"infoBack"_s, colours.infoBack},
    };
    QFile file(u":/themes/console.qss"_s);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("the style sheet is missing");
    QString sheet = QString::fromUtf8(file.readAll());
    for (const auto &[word, colour] : words)
        sheet.replace(u'@' + word + u'@', colour.name());
    sheet.replace(u"@arrow@"_s, isDark ? u"arrow_dark"_s : u"arrow_light"_s);
    sheet.replace(u"@tick@"_s, isDark ? u"tick_dark"_s : u"tick_light"_s);
    return sheet;
}

} // namespace

Theme::Theme(QObject *parent)
    : QObject(parent), m_systemIsDark(console::isDark(QApplication::palette()))
{
    QApplication::setStyle(new ConsoleStyle);
    QFont font = QApplication::font();
    if (const int pixels = QFontInfo(font).pixelSize(); pixels < bodyPixels) {
        font.setPointSizeF(QFontInfo(font).pointSizeF() * bodyPixels / pixels);
        QApplication::setFont(font);
    }
    // As a side effect, this loads the resources, which include the style sheet.
    QApplication::setWindowIcon(icon(u"app"_s, Tone::Info));
    watchDesktopTheme(this, [this] {
        if (m_choice == ThemeChoice::System && systemIsDark() != m_isDark)
            paint(!m_isDark);
    });
}

bool Theme::systemIsDark() const
{
    return isDesktopDark().value_or(m_systemIsDark);
}

void Theme::apply(ThemeChoice choice)
{
    m_choice = choice;
    paint(choice == ThemeChoice::Dark || (choice == ThemeChoice::System && systemIsDark()));
}

void Theme::paint(bool dark)
{
    m_isDark = dark;
    const Colours &colours = dark ? darkColours() : lightColours();
    QPixmapCache::clear();
    QApplication::setPalette(paletteOf(colours));
    qApp->setStyleSheet(styleSheetOf(colours, dark));
}

} // namespace sb::console

#include "moc_theme.cpp"
