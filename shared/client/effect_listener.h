// Collects what changes have done to the rules and to access, for a caller that could not try them
// first.
#pragma once

#include "shared/api/access_result.h"
#include "shared/api/effect.h"
#include "shared/client/broker_client.h"

#include <vector>

#include <QObject>

namespace sb::client {

/// Listens to each call of BrokerClient::exchange whose context is its parent, or lies below that.
class EffectListener final : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// If `context` has a listener, `call` asks for its effect, and `callback` passes that on.
    static void attach(QObject *context, ApiCall &call,
                       ResponseCallback<DocumentResponse> &callback);

    [[nodiscard]] const std::vector<api::Effect> &effects() const { return m_effects; }

    /// Of the last change that has told it.
    [[nodiscard]] const std::optional<api::AccessResult> &access() const { return m_access; }

private:
    std::vector<api::Effect> m_effects;
    std::optional<api::AccessResult> m_access;
};

} // namespace sb::client
