// Webhook signatures (Standard Webhooks 1.0, symmetric). They let the receiver verify the sender,
// the content and the time of a message.
#pragma once

#include "shared/core/secret_bytes.h"

#include <QByteArray>
#include <QString>

namespace sb::notify {

/// Derives the 32-byte secret of one receiver from the webhook URL exactly as the workflow stores
/// it. A receiver that has this secret cannot sign messages for other receivers.
[[nodiscard]] core::SecretBytes receiverSecret(const core::SecretBytes &serverSecret,
                                               const QString &url);

/// Returns `v1,` followed by the base64 of HMAC-SHA-256 over `<id>.<timestamp>.<body>`.
[[nodiscard]] QByteArray webhookSignature(const core::SecretBytes &secret, const QByteArray &id,
                                          const QByteArray &timestamp, const QByteArray &body);

} // namespace sb::notify
