#include "shared/api/secret_size.h"

#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/codec/json_fault.h"
#include "shared/codec/json_writer.h"
#include "shared/core/number_text.h"

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

std::size_t bytesAsJsonText(QByteArrayView utf8)
{
    QByteArray json = codec::JsonWriter().utf8(utf8).take();
    const auto size = static_cast<std::size_t>(json.size());
    core::wipe(json);
    return size;
}

/// Returns the fewest bytes that `value` can take in JSON. An object or array is written without
/// quotes or escapes if the key currently has such a value.
std::size_t leastBytesInJson(std::string_view value)
{
    const bool mayStayJson =
        (value.starts_with('{') || value.starts_with('[')) && codec::validateJson(value).isEmpty();
    return mayStayJson ? value.size() : bytesAsJsonText({value.data(), std::ssize(value)});
}

} // namespace

QString validateStoreSize(QStringView providerType, const std::vector<NewValue> &values)
{
    const auto most = factsOf(providerType).maxBytes;
    if (!most)
        return {};
    // Kubernetes counts only the values. Other stores use JSON, unless the only key is the one that
    // can represent the whole secret.
    const bool isJson = providerType != u"kubernetes" &&
                        (values.size() != 1 || values.front().key != keyOfPlainSecret);
    // JSON has a brace before the members, a colon in each, and a comma or brace after each.
    std::size_t bytes = isJson ? 1 : 0;
    for (const NewValue &value : values) {
        bytes += value.unseenBytes;
        bytes += isJson ? bytesAsJsonText(value.key.toUtf8()) + leastBytesInJson(value.bytes) + 2
                        : value.bytes.size();
    }
    if (bytes <= *most)
        return {};
    return u"The new values total %1 bytes%2. The store's limit is %3 bytes per secret, including "
           u"all its keys."_s.arg(core::withCommas(bytes))
               .arg(isJson ? u" as JSON, including keys, quotes and escapes"_s : QString())
               .arg(core::withCommas(*most));
}

} // namespace sb::api
