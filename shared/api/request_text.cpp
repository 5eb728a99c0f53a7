#include "shared/api/request_text.h"

#include "shared/core/uuid_text.h"

namespace sb::api {

using namespace Qt::StringLiterals;

QString historyText(const AccessRequest &request,
                    const std::function<QString(core::Timestamp)> &ago)
{
    if (!request.history)
        return {};
    const RequestHistory &history = *request.history;
    QStringList sentences;
    if (history.isFirstForProject)
        sentences.append(u"First request of %1 for this project."_s.arg(request.requesterName));
    if (history.lastChangeAt)
        sentences.append(u"Last changed through Secret Broker %1 by %2."_s.arg(
            ago(*history.lastChangeAt), history.lastChangeBy));
    return sentences.join(u' ');
}

bool hasReadableVersions(const AccessRequest &request)
{
    // Files have no versions. Agents only make up numbers to notice other writers.
    return request.targetProviderType != "file"_L1;
}

QString requestUrl(const QString &pagesUrl, const QUuid &id)
{
    return pagesUrl.isEmpty() ? QString() : pagesUrl + u"/requests/"_s + core::toText(id);
}

} // namespace sb::api
