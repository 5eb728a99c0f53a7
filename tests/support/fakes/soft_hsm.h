// An HSM for tests: SoftHSM2 with its own token, behind a PKCS#11 module that can simulate errors.
#pragma once

#include "server/config/kms_settings.h"

#include <map>

#include <QTemporaryDir>

namespace sb::test {

class SoftHsm
{
public:
    enum class Mood {
        Well,
        /// Calls block until the mood changes.
        Hangs,
        /// New calls work, but calls that were blocked stay blocked.
        Forgetful,
        /// Reports an impossible number of slots.
        Malformed,
        /// Behaves as if the HSM was removed.
        Gone,
        /// Returns data of a wrong size.
        Garbage,
        /// Cannot decrypt any data key.
        Amnesia,
        /// Like AWS CloudHSM: has no read-only sessions, accepts only an IV of zeros, and creates
        /// its own.
        Cloud,
        /// Has only read-only sessions.
        WriteProtected,
    };

    /// Creates the token `broker` with the PIN 1234 and the AES-256 key `wrap-1`. A process can use
    /// only one SoftHsm.
    SoftHsm();

    void importKey(const QString &label, const QString &id, int size = 32) const;
    void become(Mood mood) const;

    /// Returns the directory of the token's files.
    [[nodiscard]] QString directory() const { return m_dir.path(); }

    /// Returns the path of SoftHSM2's own module, which simulates no errors.
    [[nodiscard]] static QString goodModule();
    /// Returns settings for the module that can simulate errors.
    [[nodiscard]] config::Pkcs11Settings settings() const;
    /// Returns the same settings as environment variables for another process.
    [[nodiscard]] std::map<QString, QString> environment() const;

private:
    QTemporaryDir m_dir;
    QTemporaryDir m_moodDir;
};

} // namespace sb::test
