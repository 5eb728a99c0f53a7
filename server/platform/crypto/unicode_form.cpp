#include "server/platform/crypto/unicode_form.h"

#include <uninorm.h>

namespace sb::crypto {

core::SecretBytes inForm(UnicodeForm form, const core::SecretBytes &text)
{
    // Normalization can at most triple the size (Unicode Standard Annex #15).
    core::SecretBytes room(text.size() * 3 + 1);
    std::size_t size = room.size();
    const bool isText = u8_normalize(form == UnicodeForm::Composed ? UNINORM_NFC : UNINORM_NFD,
                                     text.data(), text.size(), room.data(), &size) == room.data();
    return isText ? core::SecretBytes::copyOf(room.span().first(size)) : text.clone();
}

} // namespace sb::crypto
