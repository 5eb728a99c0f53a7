#include "console/audit/reports.h"

#include "console/forms/choice_field.h"
#include "console/forms/date_field.h"
#include "console/pages/records.h"
#include "console/style/text_style.h"
#include "console/tables/columns.h"
#include "console/texts/permission_text.h"
#include "console/widgets/banner.h"
#include "shared/client/report_api.h"
#include "shared/contract/routes.h"
#include "shared/core/timestamp_text.h"
#include "shared/model/permission.h"

#include <QHideEvent>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessReportRow;
using api::RequestReportRow;

namespace {

QString exactOr(const std::optional<core::Timestamp> &time, const QString &none = {})
{
    return time ? exactText(*time) : none;
}

QString reportedAccount(const AccessReportRow &row)
{
    const QString kind = row.kind == "service"_L1 ? tr("Service account") : tr("Person");
    return row.enabled ? kind : tr("%1, disabled").arg(kind);
}

QString reportedFactor(const AccessReportRow &row)
{
    return row.secondFactor ? tr("Yes") : tr("No");
}

QString reportedScope(const AccessReportRow &row)
{
    return row.whereText.isEmpty() ? row.scope : row.whereText;
}

QString grantOriginText(const AccessReportRow &row)
{
    if (row.fromGroups.isEmpty())
        return row.grantedBy;
    const QString groups = row.fromGroups.join(u", "_s);
    return row.grantedBy.isEmpty() || row.grantedBy == "system"_L1
               ? tr("Group %1").arg(groups)
               : tr("%1 and group %2").arg(row.grantedBy, groups);
}

/// Returns the notes shown above a report. Only the first few group roles are listed, to leave room
/// for the table.
template <typename Row> QString notesOfReport(const api::Report<Row> &report)
{
    constexpr qsizetype most = 3;
    QStringList lines;
    for (const QString &sentence : report.warnings + report.groups.mid(0, most))
        lines.append(oneLine(sentence));
    if (report.groups.size() > most)
        lines.append(
            tr("Run “sbctl report access” to see all %1 group roles.").arg(report.groups.size()));
    if (!report.archiveNote.isEmpty())
        lines.append(report.archiveNote);
    return lines.join(u'\n');
}

DetailContent reportContent(const QString &title, const QString &line,
                            const std::vector<Fact> &facts)
{
    Section section;
    for (const Fact &fact : facts)
        section.rest.push_back({.name = fact.name, .lead = fact.name, .text = fact.value});
    return {.title = title, .line = line, .sections = {section}};
}

std::vector<Fact> grantReportFacts(const AccessReportRow &row)
{
    QStringList abilities;
    for (const QString &permission : row.permissions)
        abilities.append(model::abilityOf(permission));
    if (row.isEmergencyRole && row.kind != "service"_L1)
        abilities.prepend(tr("approve alone in an emergency"));
    return {{tr("Allowed to"), abilities.join(u", "_s)},
            {tr("Workflows"),
             row.workflowText.isEmpty() ? tr("None require this role") : row.workflowText},
            {tr("Scope"), reportedScope(row)},
            {tr("Name"), row.name},
            {tr("Account"), reportedAccount(row)},
            {tr("Second factor"), reportedFactor(row)},
            {tr("Granted by"), grantOriginText(row)},
            {tr("Granted"), exactText(row.grantedAt)},
            {tr("Ends"), exactOr(row.endsAt, tr("Never"))},
            {tr("Last sign-in"), exactOr(row.lastLoginAt, tr("None"))},
            {tr("Last request"), exactOr(row.lastRequestAt, tr("None"))},
            {tr("Last vote"), exactOr(row.lastVoteAt, tr("None"))},
            {tr("API tokens"), QString::number(row.tokens)},
            {tr("Trusts"), QString::number(row.trusts)}};
}

QString reportedAction(const RequestReportRow &row)
{
    if (row.deletesSecret || row.restoresSecret)
        return row.deletesSecret ? tr("delete") : tr("restore");
    return valueOfBound(u"type"_s, row.type, {});
}

QString reportedStatus(const RequestReportRow &row)
{
    return row.status == "cancelled"_L1 ? tr("withdrawn") : row.status;
}

QString reportedVotes(const RequestReportRow &row)
{
    return client::votesText(row.votes, exactText);
}

/// Returns the things that an auditor looks for first, such as an emergency or a self-approval.
QString reportedRemarks(const RequestReportRow &row)
{
    QStringList remarks;
    if (!row.emergencyBy.isEmpty())
        remarks.append(row.reviewedAt ? tr("Emergency") : tr("Emergency, not reviewed"));
    if (row.selfApproved)
        remarks.append(tr("Self-approval"));
    if (row.noApprover)
        remarks.append(tr("No approver"));
    if (row.accessRequestId)
        remarks.append(tr("Repeat reveal"));
    return remarks.join(u", "_s);
}

std::vector<Fact> requestReportFacts(const RequestReportRow &row)
{
    const auto attributed = [](const QString &who, const QString &text) {
        return who.isEmpty() ? QString() : u"%1: %2"_s.arg(who, text);
    };
    return {{tr("Reason"), row.justification},
            {tr("Votes"), reportedVotes(row)},
            {tr("Remarks"), reportedRemarks(row)},
            {tr("Emergency"), attributed(row.emergencyBy, row.emergencyReason)},
            {tr("Review"), attributed(row.reviewedBy, row.reviewComment)},
            {tr("Keys"), row.allKeys ? tr("All keys") : row.keys.join(u", "_s)},
            {tr("Removed keys"), row.removedKeys.join(u", "_s)},
            {tr("Store"), u"%1 %2 %3"_s.arg(row.provider, row.store, row.kvMount).simplified()},
            {tr("Project"), row.project},
            {tr("Environment"), row.environment},
            {tr("Workflow"), row.workflow},
            {tr("Created"), exactText(row.createdAt)},
            {tr("Outcome"), row.outcome},
            {tr("Version before"), row.versionBefore},
            {tr("Version after"), row.versionAfter},
            {tr("Revealed"), exactOr(row.revealedAt)},
            {tr("Database users"), row.databaseUsers.join(u", "_s)},
            {tr("Database users removed"), exactOr(row.databaseUsersRemovedAt)}};
}

template <typename Row> class ReportPage : public RecordPage<Row>
{
public:
    using Fetch = client::Method<api::Report<Row>, client::Query, client::PageRequest>;

    ReportPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage<Row>(info, context, parent), m_note(new Banner(this)),
          m_project(new ChoiceField(tr("Any project"), this))
    {}

    /// Fetching a report creates an audit event, and every event refreshes the page. To avoid a
    /// loop, the report only loads when the page is opened or the user asks for it.
    void refresh() override
    {
        if (!std::exchange(m_isLoaded, true) || this->model().state() == TableModel::State::Failed)
            RecordPage<Row>::refresh();
    }

protected:
    void showReport(Record<Row> record, const Fetch client::ReportApi::*method)
    {
        record.names = {NameDirectory::Kind::Projects};
        record.list = [this, method](const client::PageRequest &page, QObject *caller,
                                     const client::ResponseCallback<client::Page<Row>> &done) {
            const client::ReportApi reports(this->session().apis().broker);
            (reports.*method)(query(), page, caller,
                              [this, done, isFirst = page.cursor.isEmpty()](
                                  client::ApiResult<api::Report<Row>> report) {
                                  if (!report)
                                      return done(client::apiFailure(report));
                                  if (isFirst)
                                      m_notes = notesOfReport(*report);
                                  showNote();
                                  done(client::Page<Row>{.items = std::move(report->items),
                                                         .nextCursor = report->nextCursor});
                              });
        };
        this->start(std::move(record));
        m_note->setObjectName(u"reportNote"_s);
        m_note->hide();
        auto *above = new QWidget(this);
        auto *lines = new QVBoxLayout(above);
        lines->setContentsMargins(0, spacing::half, 0, 0);
        lines->setSpacing(spacing::one);
        lines->addLayout(m_filters);
        lines->addWidget(m_note);
        this->panel().addAboveRows(*above);
        m_filters->addStretch();
        m_project->setMinimumContentsLength(16);
        place(*m_project, u"project"_s, tr("Project"), tr("Filter by project"));
        QObject::connect(m_project, &ChoiceField::valueChanged, this, [this] { applyFilters(); });
        QObject::connect(&this->names(), &NameDirectory::changed, this, [this] {
            std::vector<ChoiceField::Choice> choices;
            for (const auto &[id, name] : this->names().entries(NameDirectory::Kind::Projects))
                choices.emplace_back(core::toText(id), name);
            m_project->setChoices(choices);
        });
    }

    void place(QWidget &field, const QString &name, const QString &title, const QString &what)
    {
        field.setObjectName(name);
        field.setAccessibleName(title);
        field.setToolTip(what);
        m_filters->insertWidget(0, &field);
    }

    void applyFilters()
    {
        showNote();
        this->startOver();
    }

    [[nodiscard]] virtual client::Query query() const
    {
        return {{contract::query_names::projectId, m_project->value()}};
    }

    /// Returns an error message if a filter is invalid.
    [[nodiscard]] virtual QString problem() const { return m_project->problem(); }

    void hideEvent(QHideEvent *event) override
    {
        m_isLoaded = m_isLoaded && event->spontaneous();
        RecordPage<Row>::hideEvent(event);
    }

private:
    void showNote()
    {
        if (!problem().isEmpty())
            m_note->showMessage(Tone::Bad, tr("%1 This filter was not applied.").arg(problem()));
        else if (!m_notes.isEmpty())
            m_note->showMessage(Tone::Info, m_notes);
        else
            m_note->hide();
    }

    /// The filters get their own row, because a small window has no room for them in the heading.
    QHBoxLayout *m_filters = new QHBoxLayout;
    Banner *m_note;
    ChoiceField *m_project;
    QString m_notes;
    bool m_isLoaded = false;
};

class AccessReportPage final : public ReportPage<AccessReportRow>
{
public:
    AccessReportPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : ReportPage(info, context, parent)
    {
        showReport(
            {.one = tr("grant"),
             .many = tr("grants"),
             .empty = {.title = tr("No grants"), .detail = tr("No one has a role in this scope.")},
             .columns = accessReportColumns(),
             .sections =
                 [](const AccessReportRow &row, ObjectPage &) {
                     return reportContent(row.email, row.role, grantReportFacts(row));
                 }},
            &client::ReportApi::access);
    }
};

class RequestReportPage final : public ReportPage<RequestReportRow>
{
public:
    RequestReportPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : ReportPage(info, context, parent), m_type(new QComboBox(this)),
          m_since(new DateField(this)), m_until(new DateField(this))
    {
        showReport(
            {.one = tr("request"),
             .many = tr("requests"),
             .empty = {.title = tr("No requests"),
                       .detail = tr("No requests match these filters.")},
             .columns = requestReportColumns(),
             .sections =
                 [](const RequestReportRow &row, ObjectPage &) {
                     return reportContent(row.shownName(), row.requester, requestReportFacts(row));
                 },
             .actions = {{.name = u"openRequest"_s,
                          .text = tr("Show &request"),
                          .what = tr("Open the request and its timeline in the request list"),
                          .run =
                              [this](const RequestReportRow &row) {
                                  Q_EMIT pageWanted(u"inbox"_s, core::toText(row.id));
                              },
                          .placement = ActionPlacement::Button}}},
            &client::ReportApi::requests);
        m_type->addItem(tr("Any environment"));
        for (const auto &[label, name] : stages())
            m_type->addItem(label, name);
        place(*m_type, u"environmentType"_s, tr("Environment type"),
              tr("Filter by environment type"));
        connect(m_type, &QComboBox::currentIndexChanged, this, [this] { applyFilters(); });
        addDay(*m_until, u"until"_s, tr("Before date"));
        addDay(*m_since, u"since"_s, tr("From date"));
    }

private:
    void addDay(DateField &field, const QString &name, const QString &title)
    {
        place(field, name, title, tr("A date like 2026-07-01"));
        field.setPlaceholderText(title);
        const QFontMetrics metrics = field.fontMetrics();
        field.setFixedWidth(
            std::max(metrics.horizontalAdvance(u"0000-00-00"_s), metrics.horizontalAdvance(title)) +
            spacing::four);
        connect(&field, &QLineEdit::editingFinished, this, [this] { applyFilters(); });
    }

    [[nodiscard]] client::Query query() const override
    {
        namespace names = contract::query_names;
        client::Query filters = ReportPage::query();
        filters.emplace_back(names::environmentType, m_type->currentData().toString());
        for (const auto &[name, day] :
             {std::pair(names::since, m_since->date()), std::pair(names::until, m_until->date())}) {
            if (day)
                filters.emplace_back(name, QString::fromLatin1(core::toTextTs(*day)));
        }
        return filters;
    }

    [[nodiscard]] QString problem() const override
    {
        for (const DateField *field : {m_since, m_until}) {
            if (!field->problem().isEmpty())
                return u"%1: %2"_s.arg(field->accessibleName(), field->problem());
        }
        return ReportPage::problem();
    }

    QComboBox *m_type;
    DateField *m_since;
    DateField *m_until;
};

} // namespace

std::vector<Column<AccessReportRow>> accessReportColumns()
{
    using Row = AccessReportRow;
    return {nameColumn(u"email"_s, tr("User"), 200, &Row::email),
            {.id = u"role"_s,
             .title = tr("Role"),
             .text = [](const Row &row) { return markedRoleName(row.role, row.isEmergencyRole); },
             .width = 200,
             .exact = &Row::role},
            {.id = u"scope"_s,
             .title = tr("Scope"),
             .text = reportedScope,
             .width = 390,
             .exact = &Row::scope},
            textColumn(u"account"_s, tr("Account"), 136, reportedAccount),
            textColumn(u"second_factor"_s, tr("Second factor"), 112, reportedFactor),
            timeColumn(u"last_login"_s, tr("Last sign-in"), 128, &Row::lastLoginAt, tr("Never")),
            textColumn(u"origin"_s, tr("Granted by"), 200, grantOriginText),
            timeColumn(u"ends"_s, tr("Ends"), 128, &Row::endsAt),
            idColumn<Row>()};
}

std::vector<Column<RequestReportRow>> requestReportColumns()
{
    using Row = RequestReportRow;
    Column<Row> secret = nameColumn(u"secret"_s, tr("Secret"), 224, &Row::secret);
    secret.text = &Row::shownName;
    secret.cut = Qt::ElideLeft;
    // Rather than truncating columns, a narrow table drops those that the detail pane also shows.
    const auto dispensable = [](Column<Row> column, int rank) {
        column.rank = rank;
        return column;
    };
    return {dispensable(timeColumn(u"created"_s, tr("Created"), 160, &Row::createdAt), 2),
            dispensable(textColumn(u"requester"_s, tr("Requester"), 200, &Row::requester), 1),
            textColumn(u"type"_s, tr("Action"), 72, reportedAction),
            secret,
            textColumn(u"status"_s, tr("Status"), 96, reportedStatus),
            textColumn(u"remarks"_s, tr("Remarks"), 200, reportedRemarks),
            dispensable(textColumn(u"ticket"_s, tr("Ticket"), 96, &Row::ticket), 3),
            dispensable(textColumn(u"votes"_s, tr("Votes"), 216, reportedVotes), 3),
            idColumn<Row>()};
}

PageEntry accessReportPage()
{
    return pageOf<AccessReportPage>({.id = u"access-report"_s,
                                     .title = tr("Who has access"),
                                     .icon = u"audit"_s,
                                     .permission = model::permissions::auditRead});
}

PageEntry requestReportPage()
{
    return pageOf<RequestReportPage>({.id = u"request-report"_s,
                                      .title = tr("Request report"),
                                      .icon = u"audit"_s,
                                      .permission = model::permissions::requestReadAll});
}

} // namespace sb::console
