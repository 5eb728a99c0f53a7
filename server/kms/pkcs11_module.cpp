#include "server/kms/pkcs11_module.h"

#include <dlfcn.h>
#include <utility>

#include <QFile>

namespace sb::kms {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

Result<void> Pkcs11Module::load()
{
    m_library = ::dlopen(QFile::encodeName(m_path).constData(), RTLD_NOW | RTLD_LOCAL);
    if (!m_library)
        return failure(ErrorCode::Unavailable, QString::fromLocal8Bit(::dlerror()));
    const auto list =
        reinterpret_cast<CK_C_GetFunctionList>(::dlsym(m_library, "C_GetFunctionList"));
    if (!list || list(&m_functions) != CKR_OK)
        return failure(ErrorCode::Unavailable, m_path + u" is not a PKCS#11 module"_s);
    return {};
}

void Pkcs11Module::unload()
{
    if (std::exchange(m_isStarted, false))
        m_functions->C_Finalize(nullptr);
    if (m_library)
        ::dlclose(std::exchange(m_library, nullptr));
}

Result<void> Pkcs11Module::enter()
{
    const std::lock_guard lock(m_mutex);
    auto loaded = m_users == 0 ? load() : Result<void>();
    if (loaded) {
        // Initialize the module even if it's already in use, because other code in this process may
        // have finalized it.
        CK_C_INITIALIZE_ARGS arguments = {};
        arguments.flags = CKF_OS_LOCKING_OK;
        const CK_RV code = m_functions->C_Initialize(&arguments);
        m_isStarted = m_isStarted || code == CKR_OK;
        if (code != CKR_OK && code != CKR_CRYPTOKI_ALREADY_INITIALIZED)
            loaded =
                failure(ErrorCode::Unavailable, u"PKCS#11 C_Initialize: 0x%1"_s.arg(code, 0, 16));
    }
    if (loaded)
        ++m_users;
    else if (m_users == 0)
        unload();
    return loaded;
}

void Pkcs11Module::leave()
{
    const std::lock_guard lock(m_mutex);
    if (--m_users == 0)
        unload();
}

} // namespace sb::kms
