// A token (HSM) behind a PKCS#11 module: sessions, login, key lookup by label, and AES-GCM in the
// token.
#pragma once

#include "server/config/kms_settings.h"
#include "shared/core/result.h"

#include <memory>
#include <mutex>
#include <vector>

#include <QByteArray>
#include <QString>

namespace sb::kms {

class Pkcs11Module;

class Pkcs11Token
{
public:
    /// Calls enter() on the module and finds the token. Fails with Unavailable and the reason.
    /// `settings` must outlive the token.
    [[nodiscard]] static core::Result<std::unique_ptr<Pkcs11Token>>
    open(const config::Pkcs11Settings &settings, std::shared_ptr<Pkcs11Module> module);
    Pkcs11Token(const Pkcs11Token &) = delete;
    Pkcs11Token &operator=(const Pkcs11Token &) = delete;
    ~Pkcs11Token();

    /// Fails with Forbidden if the token rejects the PIN, and with Unavailable for any other error.
    /// Thread-safe.
    [[nodiscard]] core::Result<void> logIn();
    /// encrypt() returns the IV, the ciphertext and the tag. The IV is `iv`, unless the HSM
    /// generates its own. encrypt() and decrypt() are thread-safe and fail with:
    /// - NotFound: the token has no AES-256 key with this label
    /// - InvalidValue: the token rejects the input
    /// - Forbidden: the token rejects the PIN
    /// - Unavailable: any other error
    [[nodiscard]] core::Result<QByteArray> encrypt(const QString &keyLabel, const QByteArray &iv,
                                                   const core::SecretBytes &plaintext);
    [[nodiscard]] core::Result<core::SecretBytes>
    decrypt(const QString &keyLabel, const QByteArray &iv, const QByteArray &ciphertext);

private:
    Pkcs11Token(const config::Pkcs11Settings &settings, std::shared_ptr<Pkcs11Module> module);

    [[nodiscard]] core::Result<void> findSlot();
    template <typename Use>
    auto withKey(const QString &keyLabel, Use &&use) -> decltype(use(0UL, 0UL));
    [[nodiscard]] core::Result<unsigned long> takeSession();
    void putBack(unsigned long session, bool isGood);
    [[nodiscard]] core::Result<unsigned long> findKey(unsigned long session,
                                                      const QString &label) const;

    const config::Pkcs11Settings &m_settings;
    std::shared_ptr<Pkcs11Module> m_module;
    unsigned long m_slot = 0;
    /// Guards m_idle. Also held during login, so that concurrent calls send a wrong PIN only once.
    std::mutex m_mutex;
    std::vector<unsigned long> m_idle;
};

} // namespace sb::kms
