#include "console/parts/action.h"

#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

ActionButton::ActionButton(QWidget *parent) : QPushButton(parent)
{
    setAutoDefault(false);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    hide();
    connect(this, &QPushButton::clicked, this, [this] {
        // Run a copy, because the callback may replace this button's action.
        if (const Callback run = m_run)
            run();
    });
}

void ActionButton::setAction(const Action &action, const QString &subject)
{
    m_run = action.run;
    setObjectName(action.name);
    // Escape ampersands, because the text may contain a name with one.
    setText(QString(action.text).replace(u'&', u"&&"_s));
    setToolTip(action.what.isEmpty() ? QString() : u"<p>%1</p>"_s.arg(action.what.toHtmlEscaped()));
    // Screen readers announce the subject as the description. If the button's text already contains
    // it, that adds nothing, so append the tooltip.
    const bool isRepeated =
        !subject.isEmpty() && action.text.contains(subject, Qt::CaseInsensitive);
    setAccessibleDescription(isRepeated ? u"%1. %2"_s.arg(subject, action.what) : subject);
    setTone(*this, action.isButton ? u"inline"_s : u"inlineLink"_s);
    setVisible(!action.text.isEmpty());
}

} // namespace sb::console

#include "moc_action.cpp"
