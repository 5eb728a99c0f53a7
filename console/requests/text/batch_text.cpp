#include "console/requests/text/batch_text.h"

#include "console/locks/known_locks.h"
#include "console/requests/text/decision_text.h"
#include "console/requests/text/request_words.h"
#include "console/requests/text/set_text.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QSet>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

template <typename IsSo> int howMany(const std::vector<AccessRequest> &requests, IsSo isSo)
{
    return static_cast<int>(std::count_if(requests.begin(), requests.end(), isSo));
}

QString requestCountText(std::size_t count)
{
    return counted(static_cast<int>(count), tr("request"), tr("requests"));
}

/// Summarizes the progress of the requests.
QString nextStepsText(const std::vector<AccessRequest> &requests)
{
    if (const AccessRequest &latest = requests.back(); latest.set && latest.isPatch())
        return progressOfSet(*latest.set);
    const auto withStatus = [&](api::RequestStatus status) {
        return howMany(requests, [status](const auto &each) { return each.status == status; });
    };
    const int executed = withStatus(api::RequestStatus::Executed);
    const int approved = withStatus(api::RequestStatus::Approved);
    const int waiting = withStatus(api::RequestStatus::Pending);
    QStringList sentences;
    const auto add = [&](int count, const QString &one, const QString &many) {
        if (count > 0)
            sentences.append(counted(count, one, many));
    };
    const int unconfirmed = howMany(requests, lacksReceipt);
    add(executed - unconfirmed, tr("completed."), tr("completed."));
    add(unconfirmed, tr("has not been confirmed by the agent."),
        tr("have not been confirmed by the agent."));
    add(howMany(requests, [](const auto &each) { return !each.note.isEmpty(); }),
        tr("has a note from the agent."), tr("have a note from the agent."));
    add(approved, tr("is ready for an agent."), tr("are ready for an agent."));
    add(waiting, tr("is waiting for approval."), tr("are waiting for approval."));
    add(static_cast<int>(requests.size()) - executed - approved - waiting, tr("did not succeed."),
        tr("did not succeed."));
    return sentences.join(u' ');
}

/// Appends the reason for the first failure, if there is one.
QString withFailure(const QString &text, const std::vector<AccessRequest> &requests)
{
    const auto failed = std::ranges::find_if(requests, hasFailed);
    return failed == requests.end() ? text : u"%1 %2"_s.arg(text, failureNotice(*failed));
}

} // namespace

QString effectOfVotes(const std::vector<AccessRequest> &requests, api::Decision decision)
{
    if (decision == api::Decision::Reject)
        return tr("This will close %1. Nothing will be written or read.")
            .arg(requestCountText(requests.size()));
    const int last = howMany(requests, isLastApproval);
    const int others = static_cast<int>(requests.size()) - last;
    const int warned = howMany(requests, [](const auto &each) { return !each.warnings.isEmpty(); });
    QStringList sentences;
    if (last > 0)
        sentences.append(tr("If you approve, %1 will be fully approved and run by an agent.")
                             .arg(counted(last, tr("request"), tr("requests"))));
    if (others > 0)
        sentences.append(
            tr("%1 more approvals after yours.")
                .arg(counted(others, tr("request will need"), tr("requests will need"))));
    if (warned > 0)
        sentences.append(
            tr("%1 a warning.").arg(counted(warned, tr("request has"), tr("requests have"))));
    return sentences.join(u' ');
}

QString noticeOfVotes(const std::vector<AccessRequest> &requests)
{
    const QString count = requestCountText(requests.size());
    const auto isRejected = [](const AccessRequest &each) {
        return each.status == api::RequestStatus::Rejected;
    };
    return std::all_of(requests.begin(), requests.end(), isRejected)
               ? tr("Rejected %1. The requester will see your reason.").arg(count)
               : withFailure(tr("Approved %1. %2").arg(count, nextStepsText(requests)), requests);
}

QString noticeOfSubmissions(const std::vector<AccessRequest> &requests)
{
    return withFailure(
        tr("Created %1. %2").arg(requestCountText(requests.size()), nextStepsText(requests)),
        requests);
}

QString actionOfBatch(const std::vector<AccessRequest> &requests)
{
    if (const auto &set = requests.front().set)
        return oneLine(set->action);
    QSet<QString> places;
    for (const AccessRequest &request : requests)
        places.insert(summaryOf(request).place);
    const int changes = howMany(requests, std::mem_fn(&AccessRequest::isPatch));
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

QString placeOfBatch(const AccessRequest &first, const NameOf &projectName)
{
    return oneLine(first.environment.value_or(QString()).isEmpty()
                       ? storeText(first)
                       : environmentOf(first, projectName));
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
