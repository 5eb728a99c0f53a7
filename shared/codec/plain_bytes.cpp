#include "shared/codec/plain_bytes.h"

#include "shared/codec/file_text.h"
#include "shared/codec/value_hints.h"
#include "shared/core/private_file.h"

namespace sb::codec {

using namespace Qt::StringLiterals;
using core::SecretBytes;

SecretBytes plainBytes(QByteArrayView content)
{
    auto text = fileTextFrom(content);
    if (text && text->form != TextForm{})
        return std::move(text->utf8);
    return SecretBytes::copyOf({content.data(), static_cast<std::size_t>(content.size())});
}

SecretBytes secretIn(QByteArrayView content)
{
    const SecretBytes plain = plainBytes(content);
    std::string_view secret = plain.view();
    while (secret.ends_with('\n') || secret.ends_with('\r'))
        secret.remove_suffix(1);
    return SecretBytes::copyOf(secret);
}

core::Result<void> checkEncoding(QByteArrayView content, const QString &path)
{
    if (!looksLikeUtf16({content.data(), static_cast<std::size_t>(content.size())}) ||
        fileTextFrom(content))
        return {};
    return core::failure(core::ErrorCode::InvalidValue,
                         path + u" looks like UTF-16. Save it as UTF-8."_s);
}

core::Result<SecretBytes> readSecretFile(const QString &path)
{
    const auto content = core::readPrivateFile(path);
    if (!content)
        return core::failure(content);
    if (const auto checked = checkEncoding(viewOf(*content), path); !checked)
        return core::failure(checked);
    return secretIn(viewOf(*content));
}

} // namespace sb::codec
