// A PKCS#11 module that forwards to the module in MOODY_HSM_MODULE. The file MOODY_HSM_MOOD selects
// a simulated fault, see SoftHsm::Mood.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <dlfcn.h>
#include <fstream>
#include <limits>
#include <p11-kit/pkcs11.h>
#include <string>
#include <thread>

namespace {

CK_FUNCTION_LIST *good = nullptr;

std::string mood()
{
    std::ifstream file(std::getenv("MOODY_HSM_MOOD"));
    // After the test the file is missing. Calls that hang must stay blocked then.
    std::string word = "hangs";
    file >> word;
    return word;
}

/// Every call that reaches the HSM starts with this check.
CK_RV reach()
{
    std::string now = mood();
    const bool hasHung = now == "hangs";
    for (; now == "hangs" || (hasHung && now == "forgetful"); now = mood())
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    return now == "gone" ? CKR_DEVICE_REMOVED : CKR_OK;
}

CK_RV listSlots(CK_BBOOL withToken, CK_SLOT_ID_PTR slots, CK_ULONG_PTR count)
{
    if (const CK_RV reached = reach(); reached != CKR_OK)
        return reached;
    const CK_RV code = good->C_GetSlotList(withToken, slots, count);
    if (mood() == "nonsense")
        *count = std::numeric_limits<CK_ULONG>::max();
    return code;
}

CK_RV openSession(CK_SLOT_ID slot, CK_FLAGS flags, void *application, CK_NOTIFY notify,
                  CK_SESSION_HANDLE_PTR session)
{
    if (const CK_RV reached = reach(); reached != CKR_OK)
        return reached;
    const bool isReadWrite = (flags & CKF_RW_SESSION) != 0;
    if (!isReadWrite && mood() == "cloud")
        return CKR_ARGUMENTS_BAD;
    if (isReadWrite && mood() == "write-protected")
        return CKR_TOKEN_WRITE_PROTECTED;
    return good->C_OpenSession(slot, flags, application, notify, session);
}

CK_RV findObjects(CK_SESSION_HANDLE session, CK_ATTRIBUTE_PTR wanted, CK_ULONG count)
{
    const CK_RV reached = reach();
    return reached == CKR_OK ? good->C_FindObjectsInit(session, wanted, count) : reached;
}

/// The caller's buffer for the IV, and the IV that this HSM created.
thread_local CK_BYTE_PTR ivPlace = nullptr;
thread_local std::array<CK_BYTE, 12> ownIv{};

CK_RV beginEncryption(CK_SESSION_HANDLE session, CK_MECHANISM_PTR mechanism, CK_OBJECT_HANDLE key)
{
    ivPlace = nullptr;
    if (mood() != "cloud")
        return good->C_EncryptInit(session, mechanism, key);
    const auto *wanted = static_cast<const CK_GCM_PARAMS *>(mechanism->pParameter);
    if (wanted->ulIvLen != ownIv.size() ||
        std::any_of(wanted->pIv, wanted->pIv + wanted->ulIvLen, [](CK_BYTE c) { return c != 0; }))
        return CKR_MECHANISM_PARAM_INVALID;
    good->C_GenerateRandom(session, ownIv.data(), ownIv.size());
    CK_GCM_PARAMS own = *wanted;
    own.pIv = ownIv.data();
    CK_MECHANISM with = {mechanism->mechanism, &own, sizeof own};
    ivPlace = wanted->pIv;
    return good->C_EncryptInit(session, &with, key);
}

CK_RV encrypt(CK_SESSION_HANDLE session, CK_BYTE_PTR data, CK_ULONG size, CK_BYTE_PTR sealed,
              CK_ULONG_PTR sealedSize)
{
    const CK_RV code = good->C_Encrypt(session, data, size, sealed, sealedSize);
    if (mood() == "garbage")
        *sealedSize = 4;
    if (ivPlace)
        std::copy(ownIv.begin(), ownIv.end(), ivPlace);
    return code;
}

CK_RV decrypt(CK_SESSION_HANDLE session, CK_BYTE_PTR sealed, CK_ULONG sealedSize, CK_BYTE_PTR data,
              CK_ULONG_PTR size)
{
    const CK_RV code = good->C_Decrypt(session, sealed, sealedSize, data, size);
    const std::string now = mood();
    if (now == "garbage")
        *size = 4;
    return now == "amnesia" ? CKR_ENCRYPTED_DATA_INVALID : code;
}

CK_RV fill(CK_FUNCTION_LIST &moody)
{
    void *library = ::dlopen(std::getenv("MOODY_HSM_MODULE"), RTLD_NOW | RTLD_LOCAL);
    if (!library)
        return CKR_GENERAL_ERROR;
    const auto list = reinterpret_cast<CK_C_GetFunctionList>(::dlsym(library, "C_GetFunctionList"));
    if (const CK_RV code = list(&good); code != CKR_OK)
        return code;
    moody = *good;
    moody.C_GetFunctionList = C_GetFunctionList;
    moody.C_GetSlotList = listSlots;
    moody.C_OpenSession = openSession;
    moody.C_FindObjectsInit = findObjects;
    moody.C_EncryptInit = beginEncryption;
    moody.C_Encrypt = encrypt;
    moody.C_Decrypt = decrypt;
    return CKR_OK;
}

} // namespace

extern "C" __attribute__((visibility("default"))) CK_RV
C_GetFunctionList(CK_FUNCTION_LIST_PTR_PTR functions)
{
    static CK_FUNCTION_LIST moody;
    // Only once, because other threads may be using the list.
    static const CK_RV code = fill(moody);
    *functions = &moody;
    return code;
}
