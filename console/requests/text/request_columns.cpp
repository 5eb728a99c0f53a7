#include "console/requests/text/request_columns.h"

#include "console/requests/text/request_words.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "shared/core/uuid_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

using TextOfRequest = std::function<QString(const AccessRequest &)>;

Column<AccessRequest> plainRequestColumn(const QString &id, const QString &title, int width,
                                         const TextOfRequest &text, int rank = 0)
{
    return {.id = id, .title = title, .text = text, .width = width, .rank = rank};
}

Column<AccessRequest> hiddenRequestColumn(const QString &id, const QString &title,
                                          const TextOfRequest &text)
{
    return {.id = id, .title = title, .text = text, .isHidden = true};
}

Column<AccessRequest> requestTimeColumn(const QString &id, const QString &title,
                                        core::Timestamp AccessRequest::*time)
{
    return {.id = id,
            .title = title,
            .text = [time](const AccessRequest &row) { return relativeText(row.*time); },
            .width = 128,
            .rank = 3,
            .isHidden = time != &AccessRequest::createdAt,
            .less = [time](const AccessRequest &left,
                           const AccessRequest &right) { return left.*time < right.*time; },
            .exact = [time](const AccessRequest &row) { return exactText(row.*time); }};
}

/// Puts the email address first, because some users can choose their own display name.
QString addressAndName(const AccessRequest &request)
{
    return request.requesterEmail.isEmpty() || request.requesterEmail == request.requesterName
               ? requesterText(request)
               : u"%1 (%2)"_s.arg(request.requesterEmail, request.requesterName);
}

QString approvalsCell(const AccessRequest &request)
{
    if (request.emergency)
        return request.isToReview() ? tr("Needs review") : tr("Emergency");
    return voteCountText(request);
}

} // namespace

std::vector<Column<AccessRequest>> requestColumns(const NameOf &projectName)
{
    using Row = const AccessRequest &;
    return {
        {.id = u"status"_s,
         .title = tr("Status"),
         .text = [](Row row) { return statusOf(row).text; },
         .width = 160,
         .exact = [](Row row) { return row.status.text(); },
         .tone = [](Row row) { return statusOf(row).tone; },
         .icon = [](Row row) { return statusOf(row).icon; }},
        {.id = u"target"_s,
         .title = tr("Secret"),
         .text = &AccessRequest::shownName,
         .width = 200,
         .isName = true},
        {.id = u"type"_s,
         .title = tr("Action"),
         .text = [](Row row) { return summaryOf(row).action; },
         .rank = 2,
         .exact = [](Row row) { return row.type.text(); }},
        hiddenRequestColumn(u"keys"_s, tr("Keys"), keysText),
        hiddenRequestColumn(u"project"_s, tr("Project"),
                            [projectName](Row row) { return projectText(row, projectName); }),
        plainRequestColumn(
            u"environment"_s, tr("Environment"), 104,
            [](Row row) { return row.environment.value_or(QString()); }, 1),
        hiddenRequestColumn(u"cluster"_s, tr("Store"),
                            [](Row row) { return row.clusterName.value_or(QString()); }),
        plainRequestColumn(u"requester"_s, tr("Requester"), 200, addressAndName),
        plainRequestColumn(u"justification"_s, tr("Reason"), 300, &AccessRequest::justification, 4),
        plainRequestColumn(u"votes"_s, tr("Approvals"), 92, approvalsCell),
        requestTimeColumn(u"expires"_s, tr("Expires"), &AccessRequest::expiresAt),
        hiddenRequestColumn(
            u"not_before"_s, tr("Not before"),
            [](Row row) { return row.notBefore ? exactText(*row.notBefore) : QString(); }),
        requestTimeColumn(u"created"_s, tr("Requested"), &AccessRequest::createdAt),
        hiddenRequestColumn(u"provider"_s, tr("Provider"), &AccessRequest::targetProviderType),
        hiddenRequestColumn(u"mount"_s, tr("KV mount"),
                            [](Row row) { return row.kvMount.value_or(QString()); }),
        requestTimeColumn(u"updated"_s, tr("Last updated"), &AccessRequest::updatedAt),
        hiddenRequestColumn(u"id"_s, tr("ID"), [](Row row) { return core::toText(row.id); }),
    };
}

} // namespace sb::console
