#include "server/kms/pkcs11_token.h"

#include "server/kms/pkcs11_module.h"

#include <algorithm>
#include <array>

namespace sb::kms {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

constexpr CK_ULONG gcmTagBits = 128;
constexpr CK_ULONG gcmTagBytes = gcmTagBits / 8;
constexpr CK_ULONG aesKeyBytes = 32;
constexpr std::size_t maxIdle = 16;

core::Failure fault(const char *call, CK_RV code)
{
    const bool isRefusal = code == CKR_ENCRYPTED_DATA_INVALID ||
                           code == CKR_ENCRYPTED_DATA_LEN_RANGE || code == CKR_DATA_INVALID;
    const bool isPin = code == CKR_PIN_INCORRECT || code == CKR_PIN_INVALID ||
                       code == CKR_PIN_LEN_RANGE || code == CKR_PIN_EXPIRED ||
                       code == CKR_PIN_LOCKED;
    // SoftHSM returns CKR_GENERAL_ERROR if the authentication tag is wrong.
    const bool isTag = qstrcmp(call, "C_Decrypt") == 0 && code == CKR_GENERAL_ERROR;
    const ErrorCode other = isPin ? ErrorCode::Forbidden : ErrorCode::Unavailable;
    return failure(isRefusal || isTag ? ErrorCode::InvalidValue : other,
                   u"PKCS#11 %1: 0x%2"_s.arg(QLatin1StringView(call)).arg(code, 0, 16));
}

CK_BYTE_PTR bytesOf(const QByteArray &text)
{
    // The PKCS#11 interface does not use const.
    return reinterpret_cast<CK_BYTE_PTR>(const_cast<char *>(text.constData()));
}

bool refusesIv(CK_RV code)
{
    return code == CKR_MECHANISM_PARAM_INVALID || code == CKR_ARGUMENTS_BAD;
}

struct KeyInSession
{
    unsigned long session;
    unsigned long key;
};

/// The last step of an encryption and its return code.
struct Sealing
{
    const char *step;
    CK_RV code;
};

/// Writes the ciphertext to `sealed`, which must be large enough. The module may write its own IV
/// to `iv`.
Sealing seal(CK_FUNCTION_LIST &call, const KeyInSession &at, QByteArray &iv,
             const SecretBytes &plaintext, QByteArray &sealed)
{
    CK_GCM_PARAMS gcm = {};
    gcm.pIv = reinterpret_cast<CK_BYTE_PTR>(iv.data());
    gcm.ulIvLen = static_cast<CK_ULONG>(iv.size());
    gcm.ulIvBits = gcm.ulIvLen * 8;
    gcm.ulTagBits = gcmTagBits;
    CK_MECHANISM mechanism = {CKM_AES_GCM, &gcm, sizeof gcm};
    if (const CK_RV code = call.C_EncryptInit(at.session, &mechanism, at.key); code != CKR_OK)
        return {"C_EncryptInit", code};
    auto size = static_cast<CK_ULONG>(sealed.size());
    const CK_RV code =
        call.C_Encrypt(at.session, const_cast<CK_BYTE_PTR>(plaintext.data()), plaintext.size(),
                       reinterpret_cast<CK_BYTE_PTR>(sealed.data()), &size);
    if (code == CKR_OK)
        sealed.resize(std::min(sealed.size(), static_cast<qsizetype>(size)));
    return {"C_Encrypt", code};
}

} // namespace

Result<std::unique_ptr<Pkcs11Token>> Pkcs11Token::open(const config::Pkcs11Settings &settings,
                                                       std::shared_ptr<Pkcs11Module> module)
{
    if (const auto entered = module->enter(); !entered)
        return failure(entered);
    std::unique_ptr<Pkcs11Token> token(new Pkcs11Token(settings, std::move(module)));
    if (const auto found = token->findSlot(); !found)
        return failure(found);
    return token;
}

Pkcs11Token::Pkcs11Token(const config::Pkcs11Settings &settings,
                         std::shared_ptr<Pkcs11Module> module)
    : m_settings(settings), m_module(std::move(module))
{}

Pkcs11Token::~Pkcs11Token()
{
    for (const unsigned long session : m_idle)
        m_module->call().C_CloseSession(session);
    m_module->leave();
}

Result<void> Pkcs11Token::findSlot()
{
    CK_FUNCTION_LIST &call = m_module->call();
    CK_ULONG count = 0;
    if (const CK_RV code = call.C_GetSlotList(CK_TRUE, nullptr, &count); code != CKR_OK)
        return fault("C_GetSlotList", code);
    std::vector<CK_SLOT_ID> slots_(count);
    if (const CK_RV code = call.C_GetSlotList(CK_TRUE, slots_.data(), &count); code != CKR_OK)
        return fault("C_GetSlotList", code);
    slots_.resize(count);
    for (const CK_SLOT_ID candidate : slots_) {
        CK_TOKEN_INFO info = {};
        if (call.C_GetTokenInfo(candidate, &info) != CKR_OK)
            continue;
        // The label is padded with spaces.
        const QByteArray name(reinterpret_cast<const char *>(info.label), sizeof info.label);
        if (QString::fromUtf8(name).trimmed() != m_settings.tokenLabel)
            continue;
        m_slot = candidate;
        return {};
    }
    return failure(ErrorCode::Unavailable,
                   u"the module has no token labelled "_s + m_settings.tokenLabel);
}

Result<unsigned long> Pkcs11Token::takeSession()
{
    const std::lock_guard lock(m_mutex);
    if (!m_idle.empty()) {
        const unsigned long session = m_idle.back();
        m_idle.pop_back();
        return session;
    }
    if (m_module->isPinRefused)
        return failure(
            ErrorCode::Forbidden,
            u"the token rejected the PIN, so it will not be retried until the server restarts"_s);
    CK_FUNCTION_LIST &call = m_module->call();
    CK_SESSION_HANDLE session = 0;
    CK_RV code = call.C_OpenSession(m_slot, CKF_SERIAL_SESSION, nullptr, nullptr, &session);
    // Fall back to a read-write session. AWS CloudHSM has no read-only sessions, while
    // write-protected tokens only have read-only ones.
    if (code != CKR_OK && call.C_OpenSession(m_slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, nullptr,
                                             nullptr, &session) == CKR_OK)
        code = CKR_OK;
    if (code != CKR_OK)
        return fault("C_OpenSession", code);
    // A login applies to all sessions of the process.
    code = call.C_Login(session, CKU_USER, const_cast<CK_UTF8CHAR_PTR>(m_settings.pin.data()),
                        m_settings.pin.size());
    if (code != CKR_OK && code != CKR_USER_ALREADY_LOGGED_IN) {
        const Result<unsigned long> refused = fault("C_Login", code);
        if (refused.error().code == ErrorCode::Forbidden)
            m_module->isPinRefused = true;
        call.C_CloseSession(session);
        return refused;
    }
    return session;
}

void Pkcs11Token::putBack(unsigned long session, bool isGood)
{
    const std::lock_guard lock(m_mutex);
    if (isGood && m_idle.size() < maxIdle) {
        m_idle.push_back(session);
        return;
    }
    // After an error, the token may have been removed, so close all idle sessions too.
    m_module->call().C_CloseSession(session);
    if (isGood)
        return;
    for (const unsigned long idle : std::exchange(m_idle, {}))
        m_module->call().C_CloseSession(idle);
}

Result<void> Pkcs11Token::logIn()
{
    const auto session = takeSession();
    if (!session)
        return failure(session);
    putBack(*session, true);
    return {};
}

Result<unsigned long> Pkcs11Token::findKey(unsigned long session, const QString &label) const
{
    CK_OBJECT_CLASS kind = CKO_SECRET_KEY;
    CK_KEY_TYPE type = CKK_AES;
    QByteArray name = label.toUtf8();
    std::array<CK_ATTRIBUTE, 3> wanted{
        {{CKA_CLASS, &kind, sizeof kind},
         {CKA_KEY_TYPE, &type, sizeof type},
         {CKA_LABEL, name.data(), static_cast<CK_ULONG>(name.size())}}};
    CK_FUNCTION_LIST &call = m_module->call();
    if (const CK_RV code = call.C_FindObjectsInit(session, wanted.data(), wanted.size());
        code != CKR_OK)
        return fault("C_FindObjectsInit", code);
    std::array<CK_OBJECT_HANDLE, 2> keys{};
    CK_ULONG count = 0;
    const CK_RV code = call.C_FindObjects(session, keys.data(), keys.size(), &count);
    call.C_FindObjectsFinal(session);
    if (code != CKR_OK)
        return fault("C_FindObjects", code);
    if (count == 0)
        return failure(ErrorCode::NotFound, u"the token has no AES key labelled "_s + label);
    if (count > 1)
        return failure(ErrorCode::Unavailable, u"the token has several keys labelled "_s + label);
    CK_ULONG size = 0;
    CK_ATTRIBUTE length = {CKA_VALUE_LEN, &size, sizeof size};
    if (call.C_GetAttributeValue(session, keys[0], &length, 1) == CKR_OK && size != aesKeyBytes)
        return failure(ErrorCode::Unavailable, u"the key %1 must be 256 bits"_s.arg(label));
    return keys[0];
}

template <typename Use>
auto Pkcs11Token::withKey(const QString &keyLabel, Use &&use) -> decltype(use(0UL, 0UL))
{
    const auto session = takeSession();
    if (!session)
        return failure(session);
    const auto key = findKey(*session, keyLabel);
    if (!key) {
        putBack(*session, key.error().code == ErrorCode::NotFound);
        return failure(key);
    }
    auto used = use(*session, *key);
    putBack(*session, used || used.error().code == ErrorCode::InvalidValue);
    return used;
}

Result<QByteArray> Pkcs11Token::encrypt(const QString &keyLabel, const QByteArray &iv,
                                        const SecretBytes &plaintext)
{
    CK_FUNCTION_LIST &call = m_module->call();
    return withKey(keyLabel, [&](unsigned long session, unsigned long key) -> Result<QByteArray> {
        // A separate copy, because the token may write to it.
        QByteArray used(iv.constData(), iv.size());
        QByteArray sealed(static_cast<qsizetype>(plaintext.size() + gcmTagBytes), '\0');
        Sealing sealing = seal(call, {session, key}, used, plaintext, sealed);
        if (refusesIv(sealing.code)) {
            // Some HSMs, such as AWS CloudHSM, generate the IV. They require a buffer of zeros for
            // it.
            used.fill('\0');
            sealing = seal(call, {session, key}, used, plaintext, sealed);
            // If the IV stayed zero, it would be the same for all data keys. A repeated IV breaks
            // AES-GCM.
            if (sealing.code == CKR_OK && used.count('\0') == used.size())
                return failure(ErrorCode::Unavailable, u"the token did not generate an IV"_s);
        }
        if (sealing.code != CKR_OK)
            return fault(sealing.step, sealing.code);
        return used + sealed;
    });
}

Result<SecretBytes> Pkcs11Token::decrypt(const QString &keyLabel, const QByteArray &iv,
                                         const QByteArray &ciphertext)
{
    CK_FUNCTION_LIST &call = m_module->call();
    return withKey(keyLabel, [&](unsigned long session, unsigned long key) -> Result<SecretBytes> {
        CK_GCM_PARAMS gcm = {};
        gcm.pIv = bytesOf(iv);
        gcm.ulIvLen = static_cast<CK_ULONG>(iv.size());
        gcm.ulIvBits = gcm.ulIvLen * 8;
        gcm.ulTagBits = gcmTagBits;
        CK_MECHANISM mechanism = {CKM_AES_GCM, &gcm, sizeof gcm};
        if (const CK_RV code = call.C_DecryptInit(session, &mechanism, key); code != CKR_OK)
            return fault("C_DecryptInit", code);
        // Some modules require space for the tag too.
        SecretBytes room(static_cast<std::size_t>(ciphertext.size()));
        auto size = static_cast<CK_ULONG>(room.size());
        if (const CK_RV code =
                call.C_Decrypt(session, bytesOf(ciphertext),
                               static_cast<CK_ULONG>(ciphertext.size()), room.data(), &size);
            code != CKR_OK)
            return fault("C_Decrypt", code);
        if (size > room.size())
            return failure(ErrorCode::Unavailable, u"the module returned an invalid size"_s);
        return SecretBytes::copyOf(std::as_const(room).span().first(size));
    });
}

} // namespace sb::kms
