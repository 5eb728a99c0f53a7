#include "shared/client/effect_listener.h"

#include "shared/client/typed_method.h"

#include <QPointer>

namespace sb::client {

void EffectListener::attach(QObject *context, ApiCall &call,
                            PeopleCallback<DocumentResponse> &callback)
{
    if (call.method == "GET" || call.path == contract::pathOf(contract::routes::dryRun))
        return;
    QPointer<EffectListener> listener;
    for (const QObject *owner = context; owner && !listener; owner = owner->parent())
        listener = owner->findChild<EffectListener *>(QString(), Qt::FindDirectChildrenOnly);
    if (!listener)
        return;
    // Otherwise the answer to an edit or a deletion is empty.
    call.headers.emplace_back("Prefer", "return=representation");
    callback = [listener, next = std::move(callback)](ApiResult<DocumentResponse> answer) {
        // The caller's own conversion reports a failure.
        const auto told = Conversion<api::EffectAnswer>::of(answer);
        if (listener && told && told->effect)
            listener->m_effects.push_back(*told->effect);
        const auto result = Conversion<api::AccessAnswer>::of(answer);
        if (listener && result && result->access)
            listener->m_access = result->access;
        next(std::move(answer));
    };
}

} // namespace sb::client

#include "moc_effect_listener.cpp"
