// A Record on the split, with a list and loaded data that the test controls.
#include "console/pages/record_page.h"
#include "console/parts/bar.h"
#include "console/tables/columns.h"
#include "shared/api/role.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/painted_texts.h"
#include "tests/console/support/settle.h"

#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::console;
using api::Role;
using test::ConsoleFixture;

namespace {

Role thing(const QString &name)
{
    return {.id = QUuid::createUuidV5(QUuid(), name), .name = name};
}

class ThingsPage final : public RecordPage<Role>
{
public:
    ThingsPage(ConsoleFixture &fixture, int count)
        : RecordPage({.id = u"things"_s, .title = u"Things"_s},
                     {fixture.session(), fixture.store()}, nullptr)
    {
        for (int number = 0; number < count; ++number)
            things.push_back(thing(u"thing %1"_s.arg(number)));
        Record<Role> record{
            .one = u"thing"_s,
            .many = u"things"_s,
            .columns = {nameColumn(u"name"_s, u"Name"_s, 100, &Role::name)},
            .searchHint = u"Name"_s,
            .row = [](const Role &role) -> ListRow {
                return {.kind = RowKind::Name,
                        .group = role.name.left(7),
                        .title = Sentence().add(role.name, Emphasis::Bold).add(u" <i>"_s),
                        .chips = {{u"<u>"_s}}};
            },
            .sections = [this](const Role &role, ObjectPage &) { return contentOf(role); },
            .list =
                [this](const client::PageRequest &page, QObject *context,
                       const client::ResponseCallback<client::Page<Role>> &take) {
                    const int from = page.cursor.toInt();
                    const int end = std::min(from + page.limit, int(things.size()));
                    const client::Page<Role> response{
                        .items = {things.begin() + from, things.begin() + end},
                        .nextCursor = end < std::ssize(things) ? QString::number(end) : QString()};
                    QTimer::singleShot(0, context, [=] { take(response); });
                }};
        for (int number = 0; number < 9; ++number)
            record.actions.push_back({.name = u"do%1"_s.arg(number),
                                      .text = u"Do thing number %1…"_s.arg(number),
                                      .run = [this](const Role &role) { done.append(role.name); }});
        start(std::move(record));
        resize(1158, 700);
        show();
        refresh();
        ConsoleFixture::waitFor([this] { return currentRow() == 0; });
    }

    std::vector<Role> things;
    /// The calls for details that wait for their reply.
    std::vector<std::function<void()>> waiting;
    QStringList done;

private:
    DetailContent contentOf(const Role &role)
    {
        const auto more = load<QString>(u"more"_s, [&](QObject *, const auto &deliver) {
            waiting.push_back([=] { deliver(u"More of "_s + role.name); });
        });
        const Sentence links = Sentence()
                                   .addLink(u"first"_s, linkTo(u"a"_s, role.name))
                                   .add(u" and "_s)
                                   .addLink(u"second"_s, linkTo(u"b"_s, role.name));
        return {
            .title = role.name,
            .notes = {{.text = role.name}},
            .sections = {
                {.name = u"more"_s, .text = more ? *more : more.text},
                {.name = u"card"_s,
                 .title = role.name,
                 .lines = {
                     {.title = links,
                      .actions = {{u"act"_s, u"Act"_s, [this, role] { done.append(role.name); }}}},
                     {.lead = role.name,
                      .cells = {{Cell::Check::Yes, role.name}, {Cell::Check::No, u"b"_s}}}}}}};
    }
};

} // namespace

class TestRecordParts : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase() { m_fixture = std::make_unique<ConsoleFixture>(); }

    void cleanupTestCase() { m_fixture.reset(); }

    void onePageIsLoadedAndItsFirstRowSelected()
    {
        ThingsPage page(*m_fixture, 50'000);
        test::settle();
        QCOMPARE(page.panel().filter().rowCount(), 100);
        QCOMPARE(test::selectedRowIn(&page), u"thing 0, thing 0 <i>, <u>"_s);
        const TableView &view = page.panel().view();
        // “thing 10” begins a group, and “thing 11” is in it.
        QCOMPARE(view.rowHeight(10), view.rowHeight(11) + heightOfGroupHeading());
        page.panel().quickFilter().setText(u"thing 42"_s);
        QTRY_VERIFY(test::detailTextIn(&page).startsWith(u"thing 42\n"_s));
    }

    void holdingArrowKeyLoadsOneDetailAtATime()
    {
        ThingsPage page(*m_fixture, 30);
        QCOMPARE(test::sectionIn(&page, u"more"_s), u"Loading…"_s);
        page.waiting.at(0)();
        QTRY_COMPARE(test::sectionIn(&page, u"more"_s), u"More of thing 0"_s);
        for (int step = 0; step < 20; ++step)
            QTest::keyClick(&page.panel().view(), Qt::Key_Down);
        QCOMPARE(page.waiting.size(), 2);
        page.waiting.at(1)();
        QTRY_COMPARE(page.waiting.size(), 3);
        QCOMPARE(test::sectionIn(&page, u"more"_s), u"Loading…"_s);
        page.waiting.at(2)();
        QTRY_COMPARE(test::sectionIn(&page, u"more"_s), u"More of thing 20"_s);
        // The old value stays during a refresh.
        page.refresh();
        QTRY_COMPARE(page.waiting.size(), 4);
        QCOMPARE(test::sectionIn(&page, u"more"_s), u"More of thing 20"_s);
    }

    void updateKeepsSelectionAndScrollPosition_data()
    {
        QTest::addColumn<int>("added");
        QTest::newRow("few") << 3;
        QTest::newRow("so many that the model is reset") << 70;
    }

    void updateKeepsSelectionAndScrollPosition()
    {
        QFETCH(const int, added);
        ThingsPage page(*m_fixture, 100);
        page.things.resize(29);
        page.refresh();
        QTRY_COMPARE(page.panel().filter().rowCount(), 29);
        TableView &view = page.panel().view();
        view.selectSourceRow(25);
        const QRect before = view.visualRect(view.currentIndex());
        QVERIFY(view.verticalScrollBar()->value() > 0);
        for (int number = 0; number < added; ++number)
            page.things.insert(page.things.begin(), thing(u"new %1"_s.arg(number)));
        page.refresh();
        QTRY_COMPARE(view.currentSourceRow(), 25 + added);
        test::settle();
        QCOMPARE(view.visualRect(view.currentIndex()), before);
    }

    void linksAndActionsBelongToTheSelectedObject()
    {
        ThingsPage page(*m_fixture, 3);
        const QSignalSpy wanted(&page, &Page::pageWanted);
        // The line looks the same for both objects.
        page.panel().view().selectSourceRow(2);
        test::followLink(&page, u"second"_s);
        QCOMPARE(wanted.value(0), (QVariantList{u"b"_s, u"thing 2"_s}));
        test::press(&page, u"act"_s);
        QCOMPARE(page.done, QStringList{u"thing 2"_s});
    }

    void linkToUnknownObjectShowsNoticeAndClearsDetail()
    {
        ThingsPage page(*m_fixture, 150);
        page.open(core::toText(thing(u"thing 140"_s).id));
        QTRY_COMPARE(page.panel().view().currentSourceRow(), 140);
        page.open(core::toText(QUuid::createUuid()));
        QTRY_VERIFY(page.notice().contains(u"not in this list"_s));
        QTRY_COMPARE(test::detailTextIn(&page), QString());
    }

    void actionsThatDoNotFitMoveToOverflowMenu()
    {
        ThingsPage page(*m_fixture, 1);
        QVERIFY(ConsoleFixture::child<QPushButton>(&page, u"do0"_s)->isVisible());
        QVERIFY(!ConsoleFixture::child<QPushButton>(&page, u"do8"_s)->isVisible());
        QMenu *menu = ConsoleFixture::child<QPushButton>(page.detailPart(), u"more"_s)->menu();
        Q_EMIT menu->aboutToShow();
        QCOMPARE(menu->actions().back()->text(), u"Do thing number 8…"_s);
        menu->actions().back()->trigger();
        QCOMPARE(page.done, QStringList{u"thing 0"_s});
        QCOMPARE(page.width(), 1158);
    }

    void namesAreShownAsPlainTextAndIdsAppearInDetails()
    {
        const QString name = u"<b>x</b>"_s;
        ThingsPage page(*m_fixture, 1);
        page.things = {thing(name)};
        page.refresh();
        QTRY_COMPARE(
            test::detailTextIn(&page),
            u"%1\n%1\nLoading…\n%1\nfirst and second, Act\n%1, yes: %1, no: b"_s.arg(name));
        const auto painted = test::textsPaintedBy(*page.panel().view().viewport());
        QCOMPARE(std::ranges::count(painted, name, &test::PaintedText::text), 1);
        QCOMPARE(test::detailIn(&page, u"ID"_s), core::toText(thing(name).id));
    }

    void barHasAccessibleCountsAndClickableSegments()
    {
        Bar bar(u"Coverage"_s, Qt::Horizontal);
        QString opened;
        bar.setSegments({{.count = 3, .text = u"own"_s, .open = [&] { opened = u"own"_s; }},
                         {.count = 0, .text = u"none"_s},
                         {.count = 1, .text = u"other"_s, .open = [&] { opened = u"other"_s; }}});
        bar.resize(400, 60);
        bar.setVisible(true);
        QCOMPARE(bar.accessibleDescription(), u"3 own, 1 other"_s);
        QTest::mouseClick(&bar, Qt::LeftButton, {}, {350, 5});
        QCOMPARE(opened, u"other"_s);
        test::followLink(&bar, u"3"_s);
        QCOMPARE(opened, u"own"_s);
    }

private:
    std::unique_ptr<ConsoleFixture> m_fixture;
};

QTEST_MAIN(TestRecordParts)
#include "tst_record_parts.moc"
