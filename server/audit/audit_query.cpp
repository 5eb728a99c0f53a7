#include "server/audit/audit_query.h"

#include "server/audit/audit_sentences.h"
#include "server/audit/named_object_repository.h"
#include "shared/model/permission.h"

namespace sb::services {

core::Result<domain::Page<api::AuditEvent>> AuditQuery::list(const domain::Caller &reader,
                                                             const storage::AuditFilter &filter,
                                                             const domain::PageRequest &page) const
{
    const storage::NameRights rights{
        .requests = reader.holdsGlobally(model::permissions::requestReadAll),
        .secrets = reader.holdsGlobally(model::permissions::secretList)};
    return m_unitOfWork.read(
        [&](storage::Transaction &tx) -> core::Result<domain::Page<api::AuditEvent>> {
            auto events = storage::audit_events::list(tx, filter, page);
            QSet<QUuid> ids;
            for (const api::AuditEvent &event : events.items)
                ids += domain::idsIn(event);
            const domain::NamedObjects objects = storage::named_objects::find(tx, ids, rights);
            for (api::AuditEvent &event : events.items)
                domain::addWords(event, objects);
            return events;
        });
}

} // namespace sb::services
