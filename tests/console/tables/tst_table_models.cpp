// Table models with filtering, sorting and export.
#include "console/agents/agents.h"
#include "console/audit/audit_content.h"
#include "console/audit/audit_export.h"
#include "console/audit/reports.h"
#include "console/identity/known_values.h"
#include "console/identity/people.h"
#include "console/identity/trusts.h"
#include "console/inventory/secret_content.h"
#include "console/inventory/stores.h"
#include "console/pages/records.h"
#include "console/policies/coverage_columns.h"
#include "console/requests/text/considered_policy_columns.h"
#include "console/requests/text/request_columns.h"
#include "console/requests/text/rollout_columns.h"
#include "console/session/profile_store.h"
#include "console/tables/columns.h"
#include "console/tables/table_text.h"
#include "console/tables/table_view.h"

#include <algorithm>

#include <QAbstractItemModelTester>
#include <QDirIterator>
#include <QHeaderView>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::console;

namespace {

api::AccessRequest aRequest(const QString &ref, const QString &status = u"pending"_s)
{
    return {.id = QUuid::createUuidV5(QUuid(), ref),
            .requesterName = u"dora"_s,
            .status = api::OpenEnum<api::RequestStatus>::fromText(status),
            .targetProviderType = u"vault"_s,
            .targetKeys = {u"K"_s},
            .effectiveRef = ref,
            .requiredApprovals = 2,
            .source = {{u"id"_s, ref}}};
}

api::AuditEvent anEvent(int number)
{
    return {.id = QUuid(static_cast<uint>(number), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0),
            .actor = u"user:%1"_s.arg(number % 97),
            .actorDisplay = u"person%1@example.org"_s.arg(number % 97),
            .action = number % 3 == 0 ? u"request.approve"_s : u"wrap.retrieve"_s,
            .resource = u"request:%1"_s.arg(number),
            .occurredAt = {number * 1'000'000LL}};
}

api::Agent anAgent(const QString &name)
{
    return {.id = QUuid::createUuidV5(QUuid(), name), .name = name};
}

std::vector<Column<api::Agent>> columnsOfAgents()
{
    return {nameColumn(u"name"_s, u"Name"_s, 200, &api::Agent::name),
            textColumn(u"status"_s, u"Status"_s, 160, agentStatusText),
            timeColumn(u"last_seen"_s, u"Last seen"_s, 128, &api::Agent::lastSeenAt),
            textColumn(u"scope"_s, u"Serves"_s, 240, agentScopeText),
            textColumn(u"version"_s, u"Version"_s, 160, &api::Agent::agentVersion),
            idColumn<api::Agent>()};
}

/// Types of the rows that `live` was called with.
QStringList lived;

/// Applies every kind of change to a model while QAbstractItemModelTester checks it.
template <typename Row>
void live(const std::vector<Column<Row>> &columns, const std::vector<Row> &rows,
          QString (*idOf)(const Row &) = rowIdOf<Row>)
{
    RowTableModel<Row> model(columns, idOf, nullptr);
    const QAbstractItemModelTester tester(&model,
                                          QAbstractItemModelTester::FailureReportingMode::Fatal);
    TableFilterModel filter(model);
    const QAbstractItemModelTester filterTester(
        &filter, QAbstractItemModelTester::FailureReportingMode::Fatal);
    lived.append(QString::fromLatin1(QMetaType::fromType<Row>().name()).section(u':', -1));
    model.beginLoading();
    QCOMPARE(model.state(), TableModel::State::Loading);
    model.setRows(rows);
    QCOMPARE(model.rowCount(), static_cast<int>(rows.size()));
    int names = 0;
    for (int column = 0; column < model.columnCount(); ++column) {
        names += model.styleOf(column).isName && !model.styleOf(column).isHidden ? 1 : 0;
        filter.sort(column, Qt::DescendingOrder);
        for (int row = 0; row < model.rowCount(); ++row) {
            for (const int role : {int(Qt::DisplayRole), int(Qt::DecorationRole),
                                   int(Qt::ToolTipRole), int(TableModel::ExactRole)})
                Q_UNUSED(model.index(row, column).data(role))
        }
        QVERIFY(!model.styleOf(column).id.isEmpty());
        QVERIFY(!model.headerData(column, Qt::Horizontal).toString().isEmpty());
    }
    QVERIFY2(names == 1, qPrintable(lived.last() + u" needs one column that names the row"_s));
    model.setRows({rows.begin() + 1, rows.end()});
    model.collect({rows.front()});
    model.appendCollected();
    QCOMPARE(model.rowCount(), static_cast<int>(rows.size()));
    model.collect(rows);
    model.appendCollected();
    QCOMPARE(model.rowCount(), static_cast<int>(rows.size()));
    filter.setQuickFilter(u"nothing matches this"_s);
    QCOMPARE(filter.rowCount(), 0);
    model.fail(u"away"_s);
    QCOMPARE(model.rowCount(), static_cast<int>(rows.size()));
    model.setRows({});
    QCOMPARE(model.state(), TableModel::State::Empty);
}

void liveOfRequests()
{
    live<api::AccessRequest>(requestColumns(),
                             {aRequest(u"a"_s), aRequest(u"b"_s, u"executed"_s), aRequest(u"c"_s)});
    live<StoreRow>(storeColumns(), {{{.id = QUuid::createUuid(), .name = u"eu"_s}},
                                    {{.id = QUuid::createUuid()}, true, {anAgent(u"one"_s)}}});
    live<api::AuditEvent>(auditEventColumns(), {anEvent(1), anEvent(2)});
    live<AuditRow>(auditRowColumns(), {{.id = anEvent(1).id, .events = {anEvent(1)}},
                                       {.id = anEvent(2).id, .events = {anEvent(3), anEvent(2)}}});
    live<api::AccessReportRow>(accessReportColumns(),
                               {{.id = QUuid::createUuid(), .email = u"a"_s},
                                {.id = QUuid::createUuid(), .email = u"b"_s}});
    live<api::RequestReportRow>(requestReportColumns(),
                                {{.id = QUuid::createUuid(), .secret = u"a"_s},
                                 {.id = QUuid::createUuid(), .secret = u"b"_s}});
    live<api::ConsideredPolicy>(
        consideredPolicyColumns(),
        {{.policyId = QUuid::createUuid(), .name = u"p"_s, .outcome = api::PolicyOutcome::Matched},
         {.policyId = QUuid::createUuid(),
          .name = u"q"_s,
          .outcome = api::PolicyOutcome::Mismatch,
          .mismatches = {{u"environment"_s, u"prod"_s, {}}}}});
}

void liveOfAdministrators()
{
    const QUuid one = QUuid::createUuid();
    const QUuid two = QUuid::createUuid();
    const NameOf nameOf = [](const QUuid &id) { return id.toString(); };
    Session session;
    NameDirectory names(session);
    live<api::Role>(roles(session, names).columns,
                    {{.id = one, .name = u"admin"_s, .permissions = {u"a.b"_s}, .isSystem = true},
                     {.id = two, .name = u"own"_s}});
    live<api::UserRole>(holders(session, names, two).columns,
                        {{.id = one, .userId = one, .roleId = two},
                         {.id = two, .userId = one, .scope = {{u"environment"_s, u"prod"_s}}}});
    live<api::GroupRole>(
        groupRoleColumns(nameOf),
        {{.id = one, .group = u"shop-leads"_s, .roleId = two},
         {.id = two, .group = u"ops"_s, .scope = {{u"environment"_s, u"prod"_s}}}});
    live<api::UserSession>(
        sessions(session, {}, {}).columns,
        {{.id = one, .program = u"sbctl"_s, .host = u"laptop-7"_s, .isCurrent = true},
         {.id = two, .method = api::LoginMethod::Password}});
    const QTemporaryDir settings;
    ProfileStore store(settings.filePath(u"console.ini"_s));
    live<api::User>(
        users({session, store}, names).columns,
        {{.id = one, .email = u"a@b"_s, .enabled = true},
         {.id = two, .email = u"c@d"_s, .kind = api::UserKind::Service, .enabled = false}});
    live<api::KnownValue>(
        knownValueColumns(),
        {{.secret = u"a/b"_s, .key = u"K"_s, .openChangeId = two, .id = one},
         {.secret = u"c"_s, .allKeys = true, .state = api::KnownValueState::Replaced, .id = two}});
    live<api::ApiToken>(tokens(session, {}).columns,
                        {{.id = one, .name = u"ci"_s, .hasAllPermissions = true},
                         {.id = two, .name = u"old"_s, .permissions = {u"a.b"_s}}});
    live<api::Trust>(trusts(session, {}).columns,
                     {{.id = one, .name = u"deploy"_s, .issuer = u"https://gitlab.com"_s},
                      {.id = two, .name = u"cluster"_s, .permissions = QStringList{u"a.b"_s}}});
    live<api::Project>(projects(session, names).columns,
                       {{.id = one, .name = u"shop"_s, .status = api::ProjectStatus::Active},
                        {.id = two, .name = u"old"_s, .status = api::ProjectStatus::Archived}});
    live<api::DiscoveredSecret>(
        secretColumns(), {{.id = one, .secretRef = u"a/b"_s, .status = api::SecretStatus::Present},
                          {.id = two, .secretRef = u"c"_s, .status = api::SecretStatus::Missing}});
    live<api::Job>(jobColumns(nameOf),
                   {{.id = one, .type = api::JobType::Read, .status = api::JobStatus::Queued},
                    {.id = two, .type = api::JobType::Discover, .status = api::JobStatus::Failed}});
}

void liveOfSecrets()
{
    const QUuid one = QUuid::createUuid();
    const QUuid two = QUuid::createUuid();
    live<api::SecretHistoryEntry>(historyColumns(),
                                  {{.id = one, .text = u"Bo read all keys."_s},
                                   {.id = two, .kind = api::HistoryKind::ChangedOutside}});
    live<api::CoverageRow>(coverageColumns(always(u"Own rule"_s)),
                           {{{.folder = u"shop/"_s, .secrets = 2}}, {{.folder = u"crm/"_s}}},
                           [](const api::CoverageRow &row) { return row.folder; });
}

void liveOfIntegrations()
{
    const QUuid one = QUuid::createUuid();
    const QUuid two = QUuid::createUuid();
    Session session;
    live<api::ArgocdEndpoint>(
        endpoints(session).columns,
        {{.id = one, .name = u"eu"_s, .baseUrl = u"https://argo.example.org"_s, .enabled = true},
         {.id = two, .name = u"us"_s, .healthError = u"away"_s}});
    live<api::GitopsObservation>(
        rolloutColumns(),
        {{.id = one, .applicationName = u"shop"_s, .state = api::PollingState::Applied},
         {.id = two, .applicationName = u"mail"_s, .state = api::PollingState::Queued}});
}

} // namespace

class TestTableModels : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void everyModelFollowsQtModelContract()
    {
        liveOfRequests();
        liveOfAdministrators();
        liveOfSecrets();
        liveOfIntegrations();
        QStringList existing;
        static const QRegularExpression columns(
            u"<Column<(?:api::)?(\\w{2,})>>\\s+\\w+Columns\\("_s);
        QDirIterator sources(qEnvironmentVariable("SB_SOURCE_DIR") + u"/console"_s, {u"*.cpp"_s},
                             QDir::Files, QDirIterator::Subdirectories);
        while (sources.hasNext()) {
            QFile file(sources.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            auto found = columns.globalMatch(QString::fromUtf8(file.readAll()));
            while (found.hasNext())
                existing.append(found.next().captured(1));
        }
        existing.removeDuplicates();
        QVERIFY(!existing.isEmpty());
        lived.sort();
        existing.sort();
        QCOMPARE(lived, existing);
    }

    void aRefreshLeavesTheSelectionAlone()
    {
        RowTableModel<api::AccessRequest> model(requestColumns());
        TableFilterModel filter(model);
        TableView view;
        view.setTable(filter);
        model.setRows({aRequest(u"a"_s), aRequest(u"b"_s), aRequest(u"c"_s)});
        view.selectSourceRow(1);
        const QSignalSpy resets(&model, &QAbstractItemModel::modelReset);
        model.setRows({aRequest(u"new"_s), aRequest(u"b"_s, u"approved"_s), aRequest(u"c"_s)});
        QCOMPARE(resets.count(), 0);
        QCOMPARE(view.currentSourceRow(), 1);
        QCOMPARE(model.at(view.currentSourceRow()).effectiveRef, u"b"_s);
        QCOMPARE(model.at(1).status.text(), u"approved"_s);
    }

    void filterWordsMatchInAnyColumnAndOrder()
    {
        RowTableModel<api::AccessRequest> model(requestColumns());
        model.setRows({aRequest(u"shop/db"_s), aRequest(u"shop/mail"_s), aRequest(u"web"_s)});
        TableFilterModel filter(model);
        filter.setQuickFilter(u"DORA shop"_s);
        QCOMPARE(filter.rowCount(), 2);
        filter.setQuickFilter(u"dora mail"_s);
        QCOMPARE(filter.rowCount(), 1);
        filter.setQuickFilter({});
        filter.setColumnFilter(1, u"web"_s);
        QCOMPARE(filter.rowCount(), 1);
    }

    void spareWidthGoesToTruncatedColumns()
    {
        const std::vector<ColumnNeed> needs{{.usual = 100, .whole = 300, .isName = true},
                                            {.min = 60, .usual = 100, .whole = 400},
                                            {.usual = 100, .whole = 50}};
        const auto widths = [&](int room) { return sharedWidths(needs, room); };
        // The short text is whole, and the name gets more of the rest.
        QCOMPARE(widths(300), (std::vector<int>{150, 100, 50}));
        QCOMPARE(widths(590), (std::vector<int>{300, 240, 50}));
        // Headings and the usual width of a name are never cut.
        QCOMPARE(widths(240), (std::vector<int>{114, 76, 50}));
        QCOMPARE(widths(100), (std::vector<int>{100, 60, 50}));
        QCOMPARE(widths(750), (std::vector<int>{300, 400, 50}));
        QCOMPARE(widths(1000), (std::vector<int>{300, 400, 300}));
        const std::vector<ColumnNeed> fixed{{.usual = 80, .whole = 300, .isFixed = true},
                                            {.usual = 100, .whole = 100}};
        QCOMPARE(sharedWidths(fixed, 500), (std::vector<int>{80, 420}));
    }

    void userSetColumnWidthIsPreserved()
    {
        RowTableModel<api::Agent> model(columnsOfAgents());
        TableFilterModel filter(model);
        TableView view;
        view.setTable(filter);
        model.setRows({anAgent(QString(50, u'x')), anAgent(u"b"_s)});
        view.resize(1200, 200);
        view.show();
        QTRY_VERIFY(view.columnWidth(0) >= view.widthOfTexts(0));
        const auto fillsTheTable = [](const TableView &each) {
            return each.horizontalHeader()->length() == each.viewport()->width();
        };
        QVERIFY(fillsTheTable(view));
        view.setColumnWidth(0, 120);
        QVERIFY(fillsTheTable(view));
        view.resize(1500, 200);
        QCOMPARE(view.columnWidth(0), 120);
        TableView next;
        TableFilterModel nextFilter(model);
        next.setTable(nextFilter);
        next.restoreLayout(view.saveLayout());
        next.resize(1300, 200);
        next.show();
        QTRY_VERIFY(fillsTheTable(next));
        QCOMPARE(next.columnWidth(0), 120);
    }

    void aNarrowTableLeavesOutColumns()
    {
        RowTableModel<api::AccessRequest> model(requestColumns());
        TableFilterModel filter(model);
        TableView view;
        view.setTable(filter);
        model.setRows({aRequest(u"shop/database"_s)});
        const std::vector<int> all = view.shownColumns();
        view.resize(400, 200);
        view.show();
        QTRY_VERIFY(view.shownColumns().size() < all.size());
        QCOMPARE(view.shownColumns().front(), all.front());
        QCOMPARE(view.horizontalScrollBar()->maximum(), 0);
        // A wider window shows them again, also after a restart.
        TableView next;
        TableFilterModel nextFilter(model);
        next.setTable(nextFilter);
        next.restoreLayout(view.saveLayout());
        next.resize(1600, 200);
        next.show();
        QTRY_COMPARE(next.shownColumns(), all);
        view.resize(1600, 200);
        QTRY_COMPARE(view.shownColumns(), all);
        view.showColumn(all.back(), false);
        view.resize(1700, 200);
        QVERIFY(view.isColumnHidden(all.back()));
    }

    void defaultSortAppliesUnlessSavedLayoutHasSortOrder()
    {
        std::vector<Column<api::AccessRequest>> columns = requestColumns();
        for (Column<api::AccessRequest> &column : columns)
            column.isFirstOrder = column.id == u"expires"_s;
        RowTableModel<api::AccessRequest> model(columns);
        TableFilterModel filter(model);
        TableView view;
        view.setTable(filter);
        api::AccessRequest late = aRequest(u"late"_s);
        late.expiresAt = {2'000'000};
        api::AccessRequest soon = aRequest(u"soon"_s);
        soon.expiresAt = {1'000'000};
        model.setRows({late, soon});
        QCOMPARE(filter.index(0, 1).data().toString(), u"soon"_s);
        // A layout from before this order existed has none.
        view.horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
        TableView older;
        TableFilterModel olderFilter(model);
        older.setTable(olderFilter);
        older.restoreLayout(view.saveLayout());
        QCOMPARE(olderFilter.index(0, 1).data().toString(), u"soon"_s);
        // Layouts of users keep their order.
        TableView kept;
        TableFilterModel keptFilter(model);
        kept.setTable(keptFilter);
        view.sortByColumn(1, Qt::AscendingOrder);
        kept.restoreLayout(view.saveLayout());
        QCOMPARE(keptFilter.index(0, 1).data().toString(), u"late"_s);
    }

    void mappingWithoutNamespaceDefaultsToArgocdNamespace()
    {
        const api::ArgocdApplication own{.name = u"shop"_s, .applicationNamespace = u"argocd"_s};
        const api::ArgocdApplication other{.name = u"shop"_s, .applicationNamespace = u"team-b"_s};
        const api::GitopsAppMapping mapping{.applicationName = u"shop"_s};
        QVERIFY(isMapped(own, mapping, {own, other}));
        QVERIFY(!isMapped(other, mapping, {own, other}));
        // ArgoCD can have another namespace.
        QVERIFY(isMapped(other, mapping, {other}));
    }

    void leftElisionKeepsEndOfPathVisible()
    {
        const QString start = u"a/very/long/beginning/"_s.repeated(4);
        for (const Qt::TextElideMode cut : {Qt::ElideLeft, Qt::ElideRight}) {
            RowTableModel<QString> model(
                {{.id = u"path"_s,
                  .title = u"Path"_s,
                  .text = [](const QString &row) { return row; },
                  .cut = cut}},
                [](const QString &row) { return row; }, nullptr);
            model.setRows({start + u"one"_s, start + u"two"_s});
            TableFilterModel filter(model);
            TableView view;
            view.setTable(filter);
            view.resize(300, 200);
            view.show();
            view.setColumnWidth(0, 200);
            const auto picture = [&](int row) {
                return view.viewport()->grab(view.visualRect(filter.index(row, 0))).toImage();
            };
            QCOMPARE(picture(0) == picture(1), cut == Qt::ElideRight);
        }
    }

    void csvQuotesFieldsAndNeutralizesFormulas()
    {
        RowTableModel<api::Agent> model(columnsOfAgents());
        model.setRows({anAgent(u"=HYPERLINK(\"x\")"_s), anAgent(u"a,\nb"_s), anAgent(u"＝1"_s)});
        const TableFilterModel filter(model);
        const TableWriter writer(filter, TableWriter::Format::Csv, {0});
        const QList<QByteArray> lines = (writer.heading() + writer.rows(0, 10)).split('\r');
        // The byte order mark makes Excel read the file as UTF-8.
        QCOMPARE(lines.at(0), "\xef\xbb\xbfName"_ba);
        QCOMPARE(lines.at(1), "\n\"'=HYPERLINK(\"\"x\"\")\""_ba);
        QCOMPARE(lines.at(2), "\n\"a,\nb\""_ba);
        QCOMPARE(lines.at(3), "\n'＝1"_ba);
    }

    void rowsAreCopiedAsSentByTheServer()
    {
        RowTableModel<api::AccessRequest> model(requestColumns());
        model.setRows({aRequest(u"a"_s)});
        const TableFilterModel filter(model);
        QVERIFY(rowAsJson(filter, 0).contains(u"\"id\": \"a\""_s));
        const TableWriter writer(filter, TableWriter::Format::Ndjson, {});
        QCOMPARE(writer.heading() + writer.rows(0, 10), "{\"id\":\"a\"}\n"_ba);
        QCOMPARE(rowAsText(filter, 0, {2, 7}), u"patch\tdora"_s);
    }

    void filterTextIsPrecomputedInIdleTime()
    {
        constexpr int count = 3000;
        int read = 0;
        RowTableModel<api::AuditEvent> model({{.text = [&](const api::AuditEvent &event) {
            ++read;
            return event.actorDisplay + u' ' + event.action;
        }}});
        TableFilterModel filter(model);
        std::vector<api::AuditEvent> events(count);
        std::generate(events.begin(), events.end(), [at = 0]() mutable { return anEvent(at++); });
        model.setRows(std::move(events));
        QCoreApplication::processEvents();
        QVERIFY2(read < count, "the window has to handle events in between");
        QTRY_COMPARE(read, count);
        filter.setQuickFilter(u"person42 approve"_s);
        QCOMPARE(filter.rowCount(), 11);
        QCOMPARE(read, count);
    }

    void cellTextIsSanitizedAndTruncated()
    {
        RowTableModel<api::AccessRequest> model(requestColumns());
        api::AccessRequest odd = aRequest(QString(4000, u'x'));
        odd.requesterName = u"\u202Eevil\u2066\n\u05d3\u05d5\u05e8\u05d4"_s;
        model.setRows({odd});
        const QString shown = model.index(0, 7).data().toString();
        QVERIFY(!shown.contains(QChar(0x202e)) && !shown.contains(u'\n'));
        QVERIFY(shown.contains(u"\u05d3\u05d5\u05e8\u05d4"_s));
        QVERIFY(model.index(0, 1).data().toString().size() <= 400);
        QVERIFY(model.index(0, 1).data(TableModel::ExactRole).toString().size() == 4000);
    }

    void savedLayoutIsRestoredOnlyForSameColumns()
    {
        RowTableModel<api::Agent> model(columnsOfAgents());
        TableFilterModel filter(model);
        TableView view;
        view.setTable(filter);
        view.setColumnHidden(2, true);
        view.sortByColumn(0, Qt::DescendingOrder);
        const QByteArray layout = view.saveLayout();
        TableView other;
        TableFilterModel otherFilter(model);
        other.setTable(otherFilter);
        other.restoreLayout(layout);
        QCOMPARE(other.shownColumns(), view.shownColumns());
        QVERIFY(other.isColumnHidden(2));
        RowTableModel<api::AccessRequest> requests(requestColumns());
        TableFilterModel requestFilter(requests);
        TableView third;
        third.setTable(requestFilter);
        const auto before = third.shownColumns();
        third.restoreLayout(layout);
        QCOMPARE(third.shownColumns(), before);
    }
};

QTEST_MAIN(TestTableModels)
#include "tst_table_models.moc"
