// Stores passwords and tokens in the system keychain, and nowhere else. If there is no keychain,
// nothing is stored, and the result says so.
#pragma once

#include "shared/core/secret_bytes.h"

#include <functional>
#include <optional>

#include <QObject>
#include <QString>

namespace sb::console {

enum class KeychainState {
    /// The call succeeded. A read may have found no entry.
    Available,
    /// The system has no keychain, or it is not running.
    Missing,
    /// The keychain is locked, or the user denied access.
    Refused,
};

struct KeychainResponse
{
    KeychainState state = KeychainState::Available;
    std::optional<core::SecretBytes> secret = {};
    /// The keychain's error message.
    QString problem = {};
};

class CredentialStore : public QObject
{
    Q_OBJECT

public:
    using Callback = std::function<void(KeychainResponse)>;

    explicit CredentialStore(QObject *parent = nullptr);
    ~CredentialStore() override;

    /// Callbacks are always called asynchronously. They are dropped if `context` is destroyed
    /// first.
    void read(const QString &key, QObject *context, Callback callback);
    void write(const QString &key, const core::SecretBytes &secret, QObject *context,
               Callback callback);
    void erase(const QString &key, QObject *context, Callback callback);
};

} // namespace sb::console
