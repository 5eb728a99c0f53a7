#include "console/requests/text/request_words.h"

#include "console/locks/known_locks.h"
#include "console/requests/text/set_text.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/store_type.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/api/generated_text.h"
#include "shared/api/later_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QSet>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using api::RequestStatus;

api::RequestSummary summaryOf(const AccessRequest &request)
{
    if (request.summary)
        return *request.summary;
    const QString action = actionText(request);
    api::RequestSummary summary{.action = action.left(1).toLower() + action.mid(1),
                                .place = request.shownName(),
                                .sentence = tr("%1 in %2").arg(action, request.effectiveRef)};
    if (request.isToReview())
        summary.tags.push_back({.text = tr("needs review"), .level = u"danger"_s});
    return summary;
}

Tone toneOfRequestStatus(const StatusEnum &status)
{
    if (status == RequestStatus::Pending)
        return Tone::Neutral;
    if (status == RequestStatus::Approved)
        return Tone::Info;
    if (status == RequestStatus::Executed)
        return Tone::Good;
    if (status == RequestStatus::Failed || status == RequestStatus::Rejected)
        return Tone::Bad;
    return Tone::Muted;
}

QString iconOfRequestStatus(const StatusEnum &status)
{
    if (status == RequestStatus::Pending)
        return u"clock"_s;
    if (status == RequestStatus::Approved)
        return u"approve"_s;
    if (status == RequestStatus::Executed)
        return u"done"_s;
    if (status == RequestStatus::Failed)
        return u"error"_s;
    if (status == RequestStatus::Rejected)
        return u"reject"_s;
    return u"cancel"_s;
}

QString labelOfRequestStatus(const StatusEnum &status)
{
    if (status == RequestStatus::Pending)
        return tr("pending");
    if (status == RequestStatus::Approved)
        return tr("approved");
    if (status == RequestStatus::Executed)
        return tr("executed");
    if (status == RequestStatus::Failed)
        return tr("failed");
    if (status == RequestStatus::Rejected)
        return tr("rejected");
    if (status == RequestStatus::Expired)
        return tr("expired");
    if (status == RequestStatus::Cancelled)
        return tr("withdrawn");
    return status.text();
}

namespace {

constexpr qsizetype maxQuoteLength = 200;
constexpr qsizetype maxQuoteLines = 3;

ShownStatus statusWithoutReview(const AccessRequest &request)
{
    const QString label = labelOfRequestStatus(request.status);
    if (isOutcomeUnknown(request))
        return {
            .text = tr("%1, outcome unknown").arg(label), .icon = u"warning"_s, .tone = Tone::Bad};
    const std::chrono::seconds left(request.valuesExpireAt.value_or(core::Timestamp()).seconds() -
                                    currentTime().seconds());
    if (request.accessSeconds && api::hasRunningAccess(request, currentTime()))
        return {.text = tr("access, %1")
                            .arg(spanText(std::chrono::seconds(
                                request.accessEndsAt.value().seconds() - currentTime().seconds()))),
                .icon = u"reveal"_s,
                .tone = Tone::Info};
    if (request.isReadyToReveal() && left.count() > 0)
        return {.text = tr("ready to reveal, %1").arg(spanText(left)),
                .icon = u"reveal"_s,
                .tone = Tone::Info};
    if (const auto time = api::waitsUntil(request, currentTime());
        time && request.status == RequestStatus::Approved)
        return {.text = tr("approved, %1").arg(relativeText(*time)),
                .icon = u"clock"_s,
                .tone = Tone::Info};
    const auto checked =
        request.isSigned() || hasKeptOrders() ? checkExecution(request) : std::nullopt;
    if (checked && checked->tone == Tone::Bad)
        return {.text = tr("not confirmed"), .icon = u"warning"_s, .tone = Tone::Bad};
    if (request.undo)
        return {.text = tr("undone"), .icon = u"undo"_s, .tone = Tone::Info};
    if (request.correctedById)
        return {.text = tr("replaced"), .icon = u"cancel"_s, .tone = Tone::Muted};
    if (request.waitsForSet.value_or(false))
        return {.text = tr("waiting for the set"), .icon = u"clock"_s, .tone = Tone::Neutral};
    if (request.isPending() && request.lacksValues())
        return {.text = tr("needs a value"), .icon = u"clock"_s, .tone = Tone::Neutral};
    return {.text = label,
            .icon = iconOfRequestStatus(request.status),
            .tone = checked ? checked->tone : toneOfRequestStatus(request.status)};
}

} // namespace

ShownStatus statusOf(const AccessRequest &request)
{
    ShownStatus status = statusWithoutReview(request);
    if (request.isToReview() || !request.rolloutFailure.isEmpty()) {
        status.icon = u"warning"_s;
        status.tone = Tone::Bad;
    }
    if (status.tone == Tone::Good && isPartOfUnwrittenSet(request))
        status.tone = Tone::Neutral;
    return status;
}

ShownStatus checkedStatusOf(const AccessRequest &request)
{
    if (!request.isSigned() && lacksReceipt(request))
        return {.text = tr("not confirmed"), .icon = u"warning"_s, .tone = Tone::Bad};
    return statusOf(request);
}

QString voteCountText(const AccessRequest &request)
{
    return tr("%1 of %2").arg(request.approveCount).arg(request.requiredApprovals);
}

QString projectText(const AccessRequest &request, const NameOf &projectName)
{
    const QUuid id = request.projectId.value_or(QUuid());
    return id.isNull() ? QString() : projectName ? projectName(id) : core::toText(id);
}

bool awaitsKeys(const AccessRequest &request)
{
    return request.keyChanges && request.keyChanges->isRefreshing;
}

QString linkTo(const AccessRequest &request)
{
    return request.url.isEmpty() ? u"sbroker://request/"_s + core::toText(request.id) : request.url;
}

QString storeText(const AccessRequest &request)
{
    QStringList parts{storeTypeName(request.targetProviderType)};
    for (const auto &part : {request.clusterName, request.kvMount}) {
        if (part && !part->isEmpty())
            parts.append(*part);
    }
    return parts.join(u" · "_s);
}

QString allKeysText(const AccessRequest &request)
{
    return api::factsOf(request.targetProviderType).hasValueKey ? tr("the value") : tr("all keys");
}

QString actionText(const AccessRequest &request)
{
    if (QString change = api::changeText(request, api::Tense::Order); !change.isEmpty())
        return change;
    const int keys = static_cast<int>(request.targetKeys.size());
    const QString what = keys == 0 ? allKeysText(request) : counted(keys, tr("key"), tr("keys"));
    return request.isPatch() ? tr("Change %1").arg(what) : tr("Read %1").arg(what);
}

QString keysText(const AccessRequest &request)
{
    if (api::createsDatabaseUser(request))
        return tr("database user");
    return request.targetKeys.isEmpty() ? allKeysText(request)
                                        : api::markedKeys(request).join(u", "_s);
}

QString versionText(const AccessRequest &request)
{
    if (!api::factsOf(request.targetProviderType).hasReadableVersions)
        return {};
    if (!request.isPatch())
        return request.versionRead;
    const QString &before = request.versionBefore;
    const QString &after = request.versionAfter;
    if (!before.isEmpty() && !after.isEmpty())
        return u"%1 → %2"_s.arg(before, after);
    if (!before.isEmpty())
        return tr("%1 before the change").arg(before);
    return after.isEmpty() ? QString() : tr("%1 after the change").arg(after);
}

QString randomValueText(const AccessRequest &request, const QString &key)
{
    const QJsonObject value = request.generatedValues.value(key).toObject();
    return tr("random, %1")
        .arg(api::isLettersAndDigits(value.value("alphabet"_L1).toString())
                 ? counted(value.value("length"_L1).toInt(), tr("character"), tr("characters"))
                 : api::generatedKindText(value));
}

bool isLongQuote(const QString &text)
{
    const auto isLineBreak = [](QChar character) {
        return character == u'\n' || character == u'\r' || character == QChar::LineSeparator ||
               character == QChar::ParagraphSeparator;
    };
    return unhidden(text).size() > maxQuoteLength ||
           std::ranges::count_if(text, isLineBreak) >= maxQuoteLines;
}

QString excerptOf(const QString &text)
{
    if (!isLongQuote(text))
        return text;
    QString excerpt = unhidden(text).simplified();
    if (excerpt.size() <= maxQuoteLength)
        return excerpt;
    const qsizetype space = excerpt.lastIndexOf(u' ', maxQuoteLength);
    excerpt.truncate(space > maxQuoteLength / 2 ? space : maxQuoteLength);
    if (excerpt.back().isHighSurrogate())
        excerpt.chop(1);
    return excerpt + u" …"_s;
}

bool lacksUndo(const AccessRequest &request)
{
    return request.isPatch() && request.status == RequestStatus::Executed &&
           !request.deletesOrRestores() && !request.mayUndo.value_or(true) && !request.undo &&
           !api::factsOf(request.targetProviderType).keepsVersions;
}

bool isOutcomeUnknown(const AccessRequest &request)
{
    return request.outcome == "unknown"_L1;
}

QString requesterText(const api::AccessRequest &request)
{
    const QString person = core::personText(request.requesterName, request.requesterEmail);
    return person.isEmpty() ? core::toText(request.requesterId) : person;
}

QString requesterNameText(const api::AccessRequest &request)
{
    const QString whole = requesterText(request);
    const QString address = u" (%1)"_s.arg(request.requesterEmail);
    return whole.endsWith(address) ? whole.chopped(address.size()) : whole;
}

QString authorText(const api::Comment &comment)
{
    const QString person = core::personText(comment.authorName, comment.authorEmail);
    return person.isEmpty() ? core::toText(comment.authorId) : person;
}

QString approverText(const api::Approval &vote)
{
    const QString person = core::personText(vote.approverName, vote.approverEmail);
    return person.isEmpty() ? core::toText(vote.approverId) : person;
}

QString actionOfBatch(const std::vector<AccessRequest> &requests)
{
    QSet<QString> places;
    for (const AccessRequest &request : requests)
        places.insert(summaryOf(request).place);
    const auto changes = std::ranges::count_if(requests, &AccessRequest::isPatch);
    return (changes == 0                              ? tr("read %1")
            : std::cmp_less(changes, requests.size()) ? tr("read or change %1")
                                                      : tr("change %1"))
        .arg(counted(static_cast<int>(places.size()), tr("secret"), tr("secrets")));
}

QString environmentOf(const AccessRequest &request, const NameOf &projectName)
{
    const QString project = projectText(request, projectName);
    const QString environment = request.environment.value_or(QString());
    if (project.isEmpty())
        return environment;
    return u"%1/%2"_s.arg(project == core::toText(*request.projectId) ? u"…"_s : project,
                          environment);
}

QStringList reasonsOf(const std::vector<AccessRequest> &requests)
{
    QStringList reasons;
    for (const AccessRequest &request : requests)
        reasons.append(request.justification);
    reasons.removeDuplicates();
    return reasons;
}

QString someSecretsText(const QStringList &paths)
{
    constexpr qsizetype maxNamed = 3;
    QStringList named = paths.mid(0, maxNamed);
    for (QString &path : named)
        path = oneLine(path.right(60));
    return paths.size() > maxNamed
               ? tr("%1 and %2 more")
                     .arg(named.join(u", "_s), QString::number(paths.size() - maxNamed))
               : named.join(u", "_s);
}

} // namespace sb::console
