// What holds for every dialog on a laptop's screen. SB_TEST_PICTURES=FOLDER saves a picture of
// each.
#include "console/forms/fold.h"
#include "console/forms/form_area.h"
#include "console/login/login_dialog.h"
#include "tests/architecture/source_tree.h"
#include "tests/console/support/every_dialog.h"
#include "tests/console/support/screen.h"
#include "tests/console/support/settle.h"

#include <QAccessible>
#include <QApplication>
#include <QComboBox>
#include <QLineEdit>
#include <QRadioButton>
#include <QScreen>
#include <QScrollBar>
#include <QSpinBox>
#include <QTest>
#include <QWindow>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

bool isInput(const QWidget &widget)
{
    return std::ranges::any_of(std::array{"QAbstractButton", "QLineEdit", "QComboBox",
                                          "QAbstractSpinBox", "QPlainTextEdit",
                                          "QAbstractItemView"},
                               [&](const char *kind) { return widget.inherits(kind); });
}

/// Leaves out the parts of an input, such as the line of a list.
QList<QWidget *> inputsIn(const QDialog &dialog)
{
    auto inputs = dialog.findChildren<QWidget *>();
    inputs.removeIf([&](const QWidget *each) {
        return !isInput(*each) || isInput(*each->parentWidget()) || !each->isVisible() ||
               !each->isEnabled() || each->window() != &dialog;
    });
    return inputs;
}

QString nameOf(const QWidget &input)
{
    return u"%1 “%2”"_s.arg(QLatin1StringView(input.metaObject()->className()), input.objectName());
}

QStringList sizeErrors(const QDialog &dialog)
{
    QStringList errors;
    if (!dialog.screen()->availableGeometry().contains(dialog.frameGeometry()))
        errors.append(u"is partly off the screen"_s);
    for (const auto *area : dialog.findChildren<console::FormArea *>()) {
        if (area->verticalScrollBar()->isVisible() && area->height() > 0)
            errors.append(
                u"must be scrolled by %1 pixels"_s.arg(area->verticalScrollBar()->maximum()));
    }
    return errors;
}

/// Qt 6.4.2 corrupts memory when it measures such a layout, and only seldom crashes.
bool hasHiddenRow(const QLayout *layout)
{
    const auto *form = qobject_cast<const QFormLayout *>(layout);
    for (int at = 0; layout && at < layout->count(); ++at) {
        QLayoutItem *item = layout->itemAt(at);
        int row = 0;
        if (form)
            form->getItemPosition(at, &row, nullptr);
        if ((form && !form->isRowVisible(row)) || hasHiddenRow(item->layout()))
            return true;
    }
    return false;
}

bool isChangedByWheel(QWidget &input)
{
    const auto value = [&] {
        return QVariantList{input.property("text"), input.property("currentText")};
    };
    const QVariantList before = value();
    input.setFocus();
    return std::ranges::any_of(std::array{-120, 120}, [&](int turn) {
        QWheelEvent wheel({}, {}, {}, {0, turn}, Qt::NoButton, {}, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(&input, &wheel);
        return value() != before;
    });
}

QSet<const QWidget *> reachedByTab(QDialog &dialog)
{
    QSet<const QWidget *> reached;
    // Links are further stops.
    for (qsizetype left = 2 * inputsIn(dialog).size() + 10; left > 0; --left) {
        QTest::keyClick(dialog.focusWidget() ? dialog.focusWidget() : &dialog, Qt::Key_Tab);
        reached.insert(dialog.focusWidget());
        // The arrow keys lead to the others.
        if (const auto *radio = qobject_cast<QRadioButton *>(dialog.focusWidget())) {
            for (const auto *other : radio->parent()->findChildren<QRadioButton *>())
                reached.insert(other);
        }
    }
    return reached;
}

QStringList inputErrors(QDialog &dialog)
{
    QStringList errors;
    const auto reached = reachedByTab(dialog);
    for (QWidget *input : inputsIn(dialog)) {
        if (!reached.contains(input->focusProxy() ? input->focusProxy() : input))
            errors.append(u"the keyboard does not reach "_s + nameOf(*input));
        if (QAccessible::queryAccessibleInterface(input)->text(QAccessible::Name).isEmpty())
            errors.append(u"no accessible name: "_s + nameOf(*input));
        if (isChangedByWheel(*input))
            errors.append(u"the wheel changes "_s + nameOf(*input));
    }
    return errors;
}

QStringList errorsOf(test::ConsoleFixture &fixture, QDialog &dialog)
{
    QStringList errors = sizeErrors(dialog);
    if (std::ranges::any_of(dialog.findChildren<QWidget *>(), hasHiddenRow, &QWidget::layout))
        errors.append(u"has a hidden row in its layout"_s);
    for (auto *fold : dialog.findChildren<console::Fold *>())
        fold->button().setChecked(true);
    test::settle(fixture.session());
    const QSize size = dialog.size();
    errors += inputErrors(dialog);
    const auto lines = dialog.findChildren<QLineEdit *>();
    for (const auto &line : QList<QPointer<QLineEdit>>(lines.begin(), lines.end())) {
        if (line && line->isVisible())
            QTest::keyClick(line.data(), 'a');
    }
    while (QWidget *popup = QApplication::activePopupWidget())
        popup->close();
    test::ConsoleFixture::awaitPreview(&dialog);
    test::settle(fixture.session());
    if (dialog.size() != size)
        errors.append(u"typing changes its size"_s);
    return errors;
}

/// Returns the object names of dialogs that the console's code has.
QSet<QString> dialogsInSources()
{
    static const QRegularExpression name(u"\"([a-z]\\w+Dialog)\""_s);
    QSet<QString> names;
    for (const QString &path : test::sourcePaths({u"console"_s}, {u"cpp"_s})) {
        for (const auto &match : name.globalMatch(test::sourceText(path)))
            names.insert(match.captured(1));
    }
    return names;
}

} // namespace

class TestEveryDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void dialogGrowsOnlyAfterItIsOnScreen()
    {
        console::FormFrame dialog(u"Values"_s, nullptr);
        dialog.show();
        const int first = dialog.height();
        auto *late = new QWidget;
        late->setFixedHeight(300);
        dialog.findChild<console::FormArea *>()->column().addWidget(late);
        late->show();
        QEvent newContent(QEvent::LayoutRequest);
        QCoreApplication::sendEvent(&dialog, &newContent);
        QVERIFY(!dialog.windowHandle()->isExposed());
        QCOMPARE(dialog.height(), first);
        QTRY_VERIFY(dialog.height() >= first + 300);
    }

    void everyDialogFitsScreenWorksByKeyboardAndIgnoresMouseWheel()
    {
        test::ConsoleFixture fixture;
        fixture.window().resize(1280, 700);
        const test::SeededData data = test::seed(fixture.broker);
        fixture.signIn(u"ann"_s);
        console::NameDirectory names(fixture.session());
        const QString pictures = qEnvironmentVariable("SB_TEST_PICTURES");
        QStringList errors;
        int number = 0;
        QSet<QString> unseen = dialogsInSources();
        QVERIFY(!unseen.isEmpty());
        console::CredentialStore credentials;
        auto dialogs = test::everyDialog(fixture, names, data);
        dialogs.push_back(std::make_unique<console::LoginDialog>(fixture.session(), fixture.store(),
                                                                 credentials, QString()));
        for (const auto &dialog : dialogs) {
            unseen.remove(dialog->objectName());
            const QString name = u"%1-%2"_s.arg(++number, 2, 10, '0'_L1).arg(dialog->objectName());
            dialog->show();
            QVERIFY(QTest::qWaitForWindowActive(dialog.get(), test::deadlineMs));
            test::settle(fixture.session());
            if (!pictures.isEmpty())
                QVERIFY(dialog->grab().save(u"%1/%2.png"_s.arg(pictures, name)));
            for (const QString &error : errorsOf(fixture, *dialog))
                errors.append(name + u": "_s + error);
            dialog->hide();
        }
        for (const QString &name : std::as_const(unseen))
            errors.append(name + u" is missing in everyDialog"_s);
        QVERIFY2(errors.isEmpty(), qPrintable(errors.join(u'\n')));
    }
};

int main(int argc, char *argv[])
{
    const test::OffscreenDisplay display({1366, 768});
    const QApplication application(argc, argv);
    TestEveryDialog test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_every_dialog.moc"
