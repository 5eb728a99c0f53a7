// The PKCS#11 library of an HSM. Initialization applies to the whole process, so the module is only
// finalized when the last token is closed.
#pragma once

#include "shared/core/result.h"

#include <atomic>
#include <mutex>
#include <p11-kit/pkcs11.h>

#include <QString>

namespace sb::kms {

class Pkcs11Module
{
public:
    explicit Pkcs11Module(QString path) : m_path(std::move(path)) {}

    Pkcs11Module(const Pkcs11Module &) = delete;
    Pkcs11Module &operator=(const Pkcs11Module &) = delete;
    ~Pkcs11Module() = default;

    /// Loads and initializes the module if necessary. Fails with Unavailable and the reason.
    /// Thread-safe.
    /// Blocks while another thread initializes or finalizes the module, because neither step may
    /// run twice.
    [[nodiscard]] core::Result<void> enter();
    /// Call this once for each successful enter(). The last call finalizes and unloads the module.
    void leave();

    /// Valid between enter() and leave().
    [[nodiscard]] CK_FUNCTION_LIST &call() const { return *m_functions; }

    /// True once the token has rejected the PIN. No more logins are attempted, because tokens lock
    /// after a few wrong attempts.
    std::atomic<bool> isPinRefused = false;

private:
    [[nodiscard]] core::Result<void> load();
    void unload();

    QString m_path;
    std::mutex m_mutex;
    void *m_library = nullptr;
    CK_FUNCTION_LIST *m_functions = nullptr;
    int m_users = 0;
    /// True if this object initialized the module, and therefore must finalize it.
    bool m_isStarted = false;
};

} // namespace sb::kms
