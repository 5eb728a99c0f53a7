#include "server/platform/crypto/kms.h"

namespace sb::crypto {

using namespace Qt::StringLiterals;
using core::failure;

core::Result<void> tryKms(Kms &kms)
{
    const auto made = kms.generateDataKey();
    if (!made)
        return failure(made);
    const auto opened = kms.decryptDataKey(made->wrapped, made->keyId);
    if (!opened)
        return failure(opened);
    if (!opened->equals(made->plaintext))
        return failure(core::ErrorCode::Unavailable,
                       u"The key service returned the wrong key when decrypting a data key."_s);
    return {};
}

} // namespace sb::crypto
