// All pages and dialogs fit on a Full HD screen at 200 % without cut texts.
#include "console/audit/audit.h"
#include "console/forms/edit_dialog.h"
#include "console/forms/form_area.h"
#include "console/login/login_dialog.h"
#include "console/pages/object_page.h"
#include "console/pages/records.h"
#include "console/style/text_style.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/cut_texts.h"
#include "tests/console/support/every_dialog.h"
#include "tests/console/support/screen.h"
#include "tests/console/support/settle.h"

#include <QApplication>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QScreen>
#include <QScrollBar>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::Colours;
using test::ConsoleFixture;

namespace {

int visibleRows(const console::TableView &table)
{
    return table.viewport()->height() / table.verticalHeader()->defaultSectionSize();
}

/// Returns texts that are still cut after loading and layout.
QStringList cutForGoodIn(ConsoleFixture &fixture, QWidget *widget)
{
    test::settle(fixture.session());
    return test::cutTextsIn(*widget);
}

QStringList errorTextsOf(ConsoleFixture &fixture, QDialog &dialog)
{
    const QString name = dialog.objectName() + u' ' + dialog.windowTitle();
    QStringList faults;
    const QStringList cut = cutForGoodIn(fixture, &dialog);
    const QRect room = QGuiApplication::primaryScreen()->availableGeometry();
    const QRect taken = dialog.frameGeometry();
    if (!room.contains(taken))
        faults.append(u"%1 takes %2×%3 at %4, %5"_s.arg(name)
                          .arg(taken.width())
                          .arg(taken.height())
                          .arg(taken.x())
                          .arg(taken.y()));
    for (const QString &text : cut)
        faults.append(name + u": "_s + text);
    if (!qobject_cast<console::FormDialog *>(&dialog))
        return faults;
    // A side column adds to the width, as far as the screen has room.
    const auto *side = dialog.findChild<QWidget *>(u"side"_s);
    // A comparison shows two values side by side.
    const int usual = dialog.objectName() == u"compareDialog" ? 800 : 560;
    const int missing = console::scaled(usual) + (side ? side->width() : 0) - dialog.width();
    if (missing < 0 || missing > (side ? console::spacing::one : 0))
        faults.append(u"%1 is %2 pixels wide"_s.arg(name).arg(dialog.width()));
    for (const QLabel *label : dialog.findChildren<QLabel *>()) {
        const QWidget *field = label->buddy();
        // The parts of one field, such as those of a scope, have their names beside them.
        const bool isOfForm = label->parentWidget()->property("role") == u"scrolled"_s;
        if (field && isOfForm && label->isVisible() && label->geometry().bottom() > field->y())
            faults.append(u"%1: “%2” is not above its field"_s.arg(name, label->text()));
    }
    return faults;
}

} // namespace

class TestSmallScreen : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void everyDialogFitsScreenWithoutClipping()
    {
        QCOMPARE(QGuiApplication::primaryScreen()->size(), QSize(960, 540));
        ConsoleFixture fixture;
        const test::SeededData data = test::seed(fixture.broker);
        fixture.window().askForLogin();
        QStringList faults = cutForGoodIn(fixture, &fixture.window());
        fixture.signIn(u"ann"_s);
        console::NameDirectory names(fixture.session());
        for (const auto &dialog : test::everyDialog(fixture, names, data)) {
            dialog->show();
            faults += errorTextsOf(fixture, *dialog);
            dialog->hide();
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void ruleEffectBannerStaysVisible()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        console::NameDirectory names(fixture.session());
        const std::unique_ptr<QDialog> workflow(
            console::editWorkflow(fixture.session(), names, {}));
        const std::unique_ptr<QDialog> policy(console::editPolicy(fixture.session(), names, {}));
        for (QDialog *dialog : std::initializer_list<QDialog *>{workflow.get(), policy.get()}) {
            dialog->show();
            if (auto *emptyCondition = dialog->findChild<QToolButton *>(u"removeCondition"_s))
                emptyCondition->click();
            ConsoleFixture::child<QWidget>(dialog, u"min_approvers"_s)->setProperty("value", 0);
            const auto *effect = ConsoleFixture::child<console::Banner>(dialog, u"effect"_s);
            QVERIFY2(ConsoleFixture::waitFor([&] {
                         return effect->visibleRegion().boundingRect().size() == effect->size();
                     }),
                     qPrintable(dialog->objectName()));
            dialog->hide();
        }
    }

    void aFormThatFitsHasNoScrollBar()
    {
        console::FormArea area;
        auto *text = new QLabel(u"one two three four five six seven eight nine ten"_s);
        text->setWordWrap(true);
        area.column().addWidget(text);
        // Beside a scroll bar, the text would need another line.
        int width = 200;
        while (area.heightNeeded(width) > area.heightNeeded(2000))
            ++width;
        const int needed = area.heightNeeded(width);
        const auto isScrolling = [&area] { return area.verticalScrollBar()->isVisible(); };
        area.resize(width, needed / 2);
        area.show();
        QVERIFY(ConsoleFixture::waitFor(isScrolling));
        area.resize(width, needed);
        QVERIFY(ConsoleFixture::waitFor([&] { return !isScrolling(); }));
        // Some window managers make a window a little lower than wanted.
        area.resize(width, needed - 1);
        test::settle();
        QVERIFY(!isScrolling());
    }

    void placeholdersAreReadable()
    {
        console::Theme theme;
        for (const auto choice : {console::ThemeChoice::Dark, console::ThemeChoice::Light}) {
            theme.apply(choice);
            const Colours &colours = console::currentColours();
            QLineEdit field;
            field.ensurePolished();
            QCOMPARE(field.palette().color(QPalette::PlaceholderText), colours.muted);
        }
    }

    void auditListShowsAtLeastSixRows()
    {
        ConsoleFixture fixture;
        test::seed(fixture.broker);
        fixture.broker.sql("WITH p AS (INSERT INTO projects (name) VALUES ('portal') RETURNING id) "
                           "INSERT INTO environments (project_id, name, type) "
                           "SELECT p.id, 'stage-' || n, 'dev' FROM p, generate_series(1, 9) n");
        fixture.signIn(u"ann"_s);
        // A laptop with 1366×768 pixels at 150 %.
        fixture.window().resize(911, 500);
        auto *audit = fixture.page<console::AuditPage>(u"audit"_s);
        console::TableView &events = audit->panel().view();
        QVERIFY(ConsoleFixture::waitFor([&] { return events.model()->rowCount() > 6; }));
        events.selectSourceRow(0);
        QVERIFY2(ConsoleFixture::waitFor([&] { return visibleRows(events) >= 6; }),
                 qPrintable(QString::number(visibleRows(events))));
    }

    void noticeDoesNotCoverOrMoveOtherWidgets()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        fixture.window().resize(911, 500);
        for (const QString &id : {u"projects"_s, u"overview"_s}) {
            auto *page = fixture.page<console::Page>(id);
            QCoreApplication::processEvents();
            const auto places = [page] {
                QList<QRect> all;
                for (const QWidget *part :
                     page->findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
                    if (part->isVisible() && part != &page->notices())
                        all.append(part->geometry());
                }
                return all;
            };
            // In a split, the notice stands below the list.
            const auto neighbours = [page] {
                auto all = page->notices().parentWidget()->findChildren<QWidget *>(
                    Qt::FindDirectChildrenOnly);
                all.removeIf([page](const QWidget *part) {
                    return !part->isVisible() || part == &page->notices();
                });
                return all;
            };
            const auto corners = [&neighbours] {
                QList<QPoint> all;
                for (const QWidget *part : neighbours())
                    all.append(part->pos());
                return all;
            };
            const QList<QRect> before = places();
            const QList<QPoint> cornersBefore = corners();
            QVERIFY(!cornersBefore.isEmpty());
            page->showNotice({.text = u"A long notice. "_s.repeated(40)});
            QCoreApplication::processEvents();
            QVERIFY(page->notices().isVisible());
            QCOMPARE(places(), before);
            QCOMPARE(corners(), cornersBefore);
            for (const QWidget *part : neighbours())
                QVERIFY(!part->geometry().intersects(page->notices().geometry()));
            ConsoleFixture::click(ConsoleFixture::child<QToolButton>(page, u"closeNotice"_s));
            QCOMPARE(page->notice(), QString());
        }
    }

    void everyPageFitsScreen()
    {
        ConsoleFixture fixture;
        const test::SeededData data = test::seed(fixture.broker);
        fixture.signIn(u"ann"_s);
        const QSize room = QGuiApplication::primaryScreen()->availableGeometry().size();
        fixture.window().resize(room);
        QStringList faults;
        for (const console::PageEntry &entry : console::allPages()) {
            fixture.window().showPage(entry.info.id,
                                      entry.info.id == u"secrets"_s ? data.secret : QString());
            for (const QString &text : cutForGoodIn(fixture, &fixture.window()))
                faults.append(entry.info.id + u": "_s + text);
            // Room next to the navigation.
            const QSize least = fixture.window().currentPage()->minimumSizeHint();
            const QSize has =
                room - fixture.window().size() + fixture.window().currentPage()->size();
            if (least.width() > has.width() || least.height() > has.height())
                faults.append(u"%1 needs %2×%3, has %4×%5"_s.arg(entry.info.id)
                                  .arg(least.width())
                                  .arg(least.height())
                                  .arg(has.width())
                                  .arg(has.height()));
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }
};

int main(int argc, char *argv[])
{
    const test::OffscreenDisplay display({1920, 1080});
    qputenv("QT_SCALE_FACTOR", "2");
    const QApplication application(argc, argv);
    TestSmallScreen test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_small_screen.moc"
