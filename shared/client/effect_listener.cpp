#include "shared/client/effect_listener.h"

#include "shared/client/typed_method.h"

#include <QPointer>

namespace sb::client {

void EffectListener::attach(QObject *context, ApiCall &call,
                            ResponseCallback<DocumentResponse> &callback)
{
    if (call.method == "GET" || call.path == contract::pathOf(contract::routes::dryRun))
        return;
    QPointer<EffectListener> listener;
    for (const QObject *owner = context; owner && !listener; owner = owner->parent())
        listener = owner->findChild<EffectListener *>(QString(), Qt::FindDirectChildrenOnly);
    if (!listener)
        return;
    // Without this header, the response to an edit or a deletion has no body.
    call.headers.emplace_back("Prefer", "return=representation");
    callback = [listener, next = std::move(callback)](ApiResult<DocumentResponse> response) {
        // Ignore conversion failures here. The caller's own conversion reports them.
        const auto withEffect = Conversion<api::EffectResponse>::of(response);
        if (listener && withEffect && withEffect->effect)
            listener->m_effects.push_back(*withEffect->effect);
        const auto withAccess = Conversion<api::AccessResponse>::of(response);
        if (listener && withAccess && withAccess->access)
            listener->m_access = withAccess->access;
        next(std::move(response));
    };
}

} // namespace sb::client

#include "moc_effect_listener.cpp"
