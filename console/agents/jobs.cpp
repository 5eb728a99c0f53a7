// Queued, running and finished jobs of agents.
#include "console/agents/agents.h"
#include "console/agents/discovery_watch.h"
#include "console/pages/records.h"
#include "console/tables/columns.h"
#include "console/texts/secret_text.h"
#include "console/texts/store_type.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QComboBox>
#include <QRegularExpression>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Job;
using api::JobStatus;
using api::JobType;

namespace {

Tone jobTone(const Job &job)
{
    if (job.status == JobStatus::Succeeded)
        return Tone::Good;
    if (job.status == JobStatus::Failed)
        return Tone::Bad;
    return job.status == JobStatus::Expired ? Tone::Muted : Tone::Info;
}

QString jobIcon(const Job &job)
{
    if (job.status == JobStatus::Succeeded)
        return u"done"_s;
    if (job.status == JobStatus::Failed)
        return u"error"_s;
    return job.status == JobStatus::Expired ? u"cancel"_s : u"clock"_s;
}

QString labelOfJobType(const api::OpenEnum<JobType> &type)
{
    if (type == JobType::Patch)
        return tr("change");
    if (type == JobType::Read)
        return tr("read");
    if (type == JobType::Revoke)
        return tr("remove database user");
    return type == JobType::Discover ? tr("discover secrets") : type.text();
}

QString labelOfJobStatus(const api::OpenEnum<JobStatus> &status)
{
    if (status == JobStatus::Queued)
        return tr("queued");
    if (status == JobStatus::Claimed)
        return tr("running");
    if (status == JobStatus::Succeeded)
        return tr("succeeded");
    if (status == JobStatus::Failed)
        return tr("failed");
    return status == JobStatus::Expired ? tr("expired") : status.text();
}

/// Returns which agents may claim the job, e.g. `Vault, store eu-1`, or `any agent`.
QString jobScopeText(const Job &job)
{
    const std::pair<QLatin1StringView, QString> names[] = {{"provider"_L1, u"%1"_s},
                                                           {"cluster_name"_L1, tr("store %1")},
                                                           {"agent_id"_L1, tr("agent %1")}};
    QStringList parts;
    for (const auto &[member, text] : names) {
        const QString value = job.agentScope.value(member).toString();
        if (!value.isEmpty())
            parts.append(text.arg(member == "provider"_L1 ? storeTypeName(value) : value));
    }
    return parts.isEmpty() ? tr("any agent") : parts.join(u", "_s);
}

/// Returns the name of the job's secret, or the job's scope if the user may not see the secret.
QString jobSubjectText(const Job &job)
{
    return job.secretRef.isEmpty() ? jobScopeText(job) : job.shownName();
}

/// Returns how many times an agent has started the job. The server only counts attempts that used a
/// secret value, so this returns at least 1 for any job that has run.
int attemptsOf(const Job &job)
{
    const bool hasRun = job.claimedBy && job.status != JobStatus::Queued;
    return std::max(job.attempts, hasRun ? 1 : 0);
}

/// Returns e.g. `Change`.
QString titleOfJobType(const Job &job)
{
    const QString label = labelOfJobType(job.type);
    return label.left(1).toUpper() + label.mid(1);
}

DetailContent contentOfJob(const Job &job, ObjectPage &page)
{
    const QString agent = page.names()(job.claimedBy.value_or(QUuid()));
    const auto labelled = [](const QString &label, const QString &text) {
        return CardLine{.name = label, .lead = label, .text = oneLine(text)};
    };
    return {
        .caption = titleOfJobType(job),
        .title = oneLine(jobSubjectText(job)),
        .chips = {{labelOfJobStatus(job.status), jobTone(job)}},
        .line = tr("Created %1").arg(relativeText(job.createdAt)),
        .notes = {{.tone = job.error.isEmpty() ? Tone::Info : Tone::Bad, .text = jobMessage(job)}},
        .sections = {{.name = u"job"_s,
                      .rest = {labelled(tr("Requester"), job.requesterName),
                               labelled(tr("Agent"), agent),
                               labelled(tr("Attempts"), QString::number(attemptsOf(job)))}}},
        .details = {
            {tr("Created"), exactText(job.createdAt)},
            {tr("Last updated"), exactText(job.updatedAt)},
            {tr("Can run on"), jobScopeText(job)},
            {tr("Claimed until"), job.claimExpiresAt ? exactText(*job.claimExpiresAt) : QString()},
            {tr("Request ID"), job.requestId ? core::toText(*job.requestId) : QString(), true},
            // A request's events use the request ID as their correlation ID, so don't show it
            // twice.
            {tr("Correlation ID"),
             job.requestId == job.correlationId ? QString() : core::toText(job.correlationId),
             true}}};
}

class JobsPage final : public RecordPage<Job>
{
public:
    JobsPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage(info, context, parent), m_type(new QComboBox(this)),
          m_status(new QComboBox(this))
    {
        const NameOf nameOf = std::cref(names());
        Record<Job> record{
            .one = tr("job"),
            .many = tr("jobs"),
            .empty = {.title = tr("No jobs"),
                      .detail = tr("Approved requests become jobs for agents.")},
            .columns = jobColumns(nameOf),
            .sections = contentOfJob,
            .names = {NameDirectory::Kind::Agents},
            .list =
                [this](const client::PageRequest &page, QObject *caller,
                       client::ResponseCallback<client::Page<Job>> done) {
                    session().apis().inventory.jobs({.status = m_status->currentData().toString(),
                                                     .jobType = m_type->currentData().toString()},
                                                    page, caller, std::move(done));
                },
            .creation = discovery<Job>(session(), *this),
            .actions = {{.name = u"showRequest"_s,
                         .text = tr("Show re&quest"),
                         .what = tr("Open the request for this job"),
                         .run =
                             [this](const Job &job) {
                                 Q_EMIT pageWanted(u"inbox"_s, core::toText(*job.requestId));
                             },
                         .isShown = [](const Job &job) { return job.requestId.has_value(); },
                         .placement = ActionPlacement::Button}}};
        if (session().may(model::permissions::secretList))
            record.actions.push_back(
                {.name = u"showSecret"_s,
                 .text = tr("Sho&w secret"),
                 .what = tr("Open the secret's keys and history"),
                 .run =
                     [this](const Job &job) {
                         Q_EMIT pageWanted(
                             u"secrets"_s,
                             secretArgument(job.secretId.value_or(QUuid()), job.shownName()));
                     },
                 .isShown = [](const Job &job) { return job.secretId.has_value(); }});
        start(std::move(record));
        m_type->addItem(tr("Any action"));
        for (const auto &[type, name] : enumNames(JobType()))
            m_type->addItem(labelOfJobType(type), name.toString());
        m_status->addItem(tr("Any status"));
        for (const auto &[status, name] : enumNames(JobStatus()))
            m_status->addItem(labelOfJobStatus(status), name.toString());
        addFilter(0, *m_type, u"type"_s, tr("Action"), tr("Filter by action"));
        addFilter(1, *m_status, u"status"_s, tr("Status"), tr("Filter by status"));
    }

    void open(const QString &filter) override
    {
        // Reset the filters, because they could hide the job that a link points to.
        m_type->setCurrentIndex(0);
        m_status->setCurrentIndex(0);
        RecordPage::open(filter);
    }

private:
    QComboBox *m_type;
    QComboBox *m_status;
};

} // namespace

QString jobMessage(const Job &job)
{
    if (!job.error.isEmpty())
        return job.error;
    if (!job.result)
        return job.note;
    // The server and the agent both report how many secrets were found. If they agree, show the
    // number only once.
    static const QRegularExpression twice(uR"(^(Found (\d+) secrets?\b.*?) \2 secrets? found\.)"_s);
    QString message = job.result->text + u' ' + job.note;
    return message.replace(twice, uR"(\1)"_s).trimmed();
}

CardLine lineOfJob(const Job &job, const Callback &open)
{
    Sentence title = Sentence().addLink(titleOfJobType(job), open);
    if (!job.secretRef.isEmpty())
        title.add(u' ' + oneLine(job.shownName()));
    return {.title = title,
            .note = oneLine(jobMessage(job)),
            .aside = relativeText(job.createdAt),
            .status = {labelOfJobStatus(job.status), jobTone(job)}};
}

std::vector<Column<Job>> jobColumns(const NameOf &nameOf)
{
    const auto text = [](const QString &id, const QString &title, int width, int rank,
                         std::function<QString(const Job &)> of) -> Column<Job> {
        return {.id = id, .title = title, .text = std::move(of), .width = width, .rank = rank};
    };
    Column<Job> created = timeColumn(u"created"_s, tr("Created"), 140, &Job::createdAt);
    created.rank = 1;
    return {{.id = u"status"_s,
             .title = tr("Status"),
             .text = [](const Job &row) { return labelOfJobStatus(row.status); },
             .width = 132,
             .exact = [](const Job &row) { return row.status.text(); },
             .tone = jobTone,
             .icon = jobIcon},
            {.id = u"subject"_s,
             .title = tr("Secret"),
             .text = jobSubjectText,
             .width = 240,
             .isName = true,
             .cut = Qt::ElideLeft},
            {.id = u"type"_s,
             .title = tr("Action"),
             .text = [](const Job &row) { return labelOfJobType(row.type); },
             .width = 176,
             .rank = 1,
             .exact = [](const Job &row) { return row.type.text(); }},
            // In a narrow table, keep the columns that say what happened and why. The requester and
            // the agent can be dropped, because the details show them too.
            text(u"requester"_s, tr("Requester"), 160, 3, &Job::requesterName),
            text(u"agent"_s, tr("Agent"), 160, 2,
                 [=](const Job &row) { return nameOf(row.claimedBy.value_or(QUuid())); }),
            {.id = u"attempts"_s,
             .title = tr("Attempts"),
             .text = [](const Job &row) { return QString::number(attemptsOf(row)); },
             .width = 80,
             .rank = 4,
             .alignment = Qt::AlignRight | Qt::AlignVCenter,
             .less = [](const Job &left,
                        const Job &right) { return attemptsOf(left) < attemptsOf(right); }},
            created,
            text(u"error"_s, tr("Message"), 240, 0, jobMessage)};
}

PageEntry jobsPage()
{
    return pageOf<JobsPage>({.id = u"jobs"_s,
                             .title = tr("Jobs"),
                             .icon = u"job"_s,
                             .permission = model::permissions::agentList});
}

} // namespace sb::console
