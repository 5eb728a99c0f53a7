#include "server/requests/submit/submission_audit.h"

#include "server/requests/request_audit.h"
#include "server/requests/unencrypted_type.h"
#include "shared/api/store_rules.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/crypto/sha256.h"

#include <QJsonArray>

namespace sb::services {

using namespace Qt::StringLiterals;

AuditEvent submitEvent(const domain::AccessRequest &request)
{
    QJsonObject metadata{
        {u"workflow_id"_s, request.snapshot.workflowId.toString(QUuid::WithoutBraces)},
        {u"target_secret_ref"_s, request.targetSecretRef},
        {u"key_count"_s, static_cast<qint64>(request.targetKeys.size())},
        {u"min_approvers"_s, api::approvalsNeeded(request.snapshot)},
        {u"request_type"_s, request.type.text()}};
    if (request.notBefore)
        metadata.insert(u"not_before"_s, QString::fromLatin1(core::toTextTn(*request.notBefore)));
    if (request.dueAt)
        metadata.insert(u"due_at"_s, QString::fromLatin1(core::toTextTn(*request.dueAt)));
    if (request.accessSeconds)
        metadata.insert(u"access_seconds"_s, qint64{*request.accessSeconds});
    if (request.accessRequestId)
        metadata.insert(u"access_request_id"_s, core::toText(*request.accessRequestId));
    if (!request.removedKeys.isEmpty())
        metadata.insert(u"removed_keys"_s, QJsonArray::fromStringList(request.removedKeys));
    if (api::isWholeValue(request.targetProviderConfig))
        metadata.insert(u"whole_value"_s, true);
    if (const auto type = domain::unencryptedTypeOf(request))
        metadata.insert(u"unencrypted_type"_s, api::toName(*type));
    if (request.undoesId)
        metadata.insert(u"undoes_id"_s, core::toText(*request.undoesId));
    if (request.isSigned())
        metadata.insert(u"order_id"_s,
                        QString::fromLatin1(crypto::sha256(request.order.toUtf8()).toHex()));
    if (request.correctsId)
        metadata.insert(u"corrects_id"_s, core::toText(*request.correctsId));
    if (request.setId) {
        metadata.insert(u"set_id"_s, core::toText(*request.setId));
        metadata.insert(u"set_size"_s, qint64{request.setSize.value()});
    }
    if (request.deletesOrRestores())
        metadata.insert(u"target_version"_s, request.targetVersion);
    return requestEvent(u"request.submit"_s, request.id,
                        withSecretLocation(withDeleteFlag(metadata, request), request));
}

} // namespace sb::services
