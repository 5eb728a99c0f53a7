// Collects the effect of changes on rules and access, for callers that couldn't do a dry run first.
#pragma once

#include "shared/api/access_result.h"
#include "shared/api/effect.h"
#include "shared/client/broker_client.h"

#include <vector>

#include <QObject>

namespace sb::client {

/// Listens to every BrokerClient::exchange call whose context is this object's parent or a
/// descendant of it.
class EffectListener final : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// If `context` has a listener, modifies `call` to request its effect, and wraps `callback` to
    /// pass the effect to the listener.
    static void attach(QObject *context, ApiCall &call,
                       ResponseCallback<DocumentResponse> &callback);

    [[nodiscard]] const std::vector<api::Effect> &effects() const { return m_effects; }

    /// The access result of the last change that reported one.
    [[nodiscard]] const std::optional<api::AccessResult> &access() const { return m_access; }

private:
    std::vector<api::Effect> m_effects;
    std::optional<api::AccessResult> m_access;
};

} // namespace sb::client
