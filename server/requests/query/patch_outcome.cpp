#include "server/requests/query/patch_outcome.h"

#include "shared/api/change_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxKeysNamed = 5;

QString keysText(const QStringList &keys)
{
    QStringList names;
    for (const QString &key : keys.first(std::min(keys.size(), maxKeysNamed)))
        names.append(core::quoted(key));
    QString text = names.join(u", "_s);
    if (keys.size() > maxKeysNamed)
        text += u" and %1 more"_s.arg(keys.size() - maxKeysNamed);
    return text;
}

} // namespace

QString whatToCheck(const AccessRequest &request)
{
    if (request.outcome != unknownOutcome)
        return {};
    if (request.deletesOrRestores())
        return unknownOutcomeText(request) +
               u" Check whether %1 exists in the store. If it is gone and shouldn't be, undo the "
               u"deletion."_s.arg(core::quoted(request.shownName()));
    QString text = u"An agent may have written the new values. Check the secret "_s +
                   core::quoted(request.shownName()) + u" to see whether these keys changed: "_s +
                   keysText(request.targetKeys) + u'.';
    if (!request.versionBefore.isEmpty())
        text += u" The version before the change was "_s + request.versionBefore + u'.';
    return text + u" If the change was not applied, request it again."_s;
}

QString unknownOutcomeText(const api::AccessRequest &request)
{
    return u"An agent may have %1."_s.arg(request.deletesOrRestores()
                                              ? api::changeText(request, api::Tense::Perfect)
                                              : u"written the values"_s);
}

bool hasDeletedOtherVersion(const api::AccessRequest &request)
{
    return request.deletesSecret && request.status == RequestStatus::Executed &&
           request.versionBefore != request.targetVersion;
}

QString rolloutFailureText()
{
    return u"The change was made in the secret store, but its rollout in Argo CD failed."_s;
}

} // namespace sb::domain
