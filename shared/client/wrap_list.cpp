#include "shared/client/wrap_list.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;

void listWraps(const BrokerClient &broker, const QUuid &requestId, bool withSet, QObject *context,
               ResponseCallback<Page<api::ListedWrap>> callback)
{
    QString path = contract::pathOf(contract::routes::requestWraps, requestId);
    if (withSet)
        path += u"?%1=true"_s.arg(api::withSetParameter);
    broker.exchange({.path = path}, context, converted<Page<api::ListedWrap>>(std::move(callback)));
}

} // namespace sb::client
