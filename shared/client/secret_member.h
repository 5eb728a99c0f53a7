// Reads a secret that the server returns in only one response.
#pragma once

#include "shared/codec/json_reader.h"

namespace sb::client {

/// Fails if the object lacks the member.
[[nodiscard]] inline core::Result<core::SecretBytes> secretMember(const codec::JsonNode &node,
                                                                  QStringView name)
{
    codec::ObjectReader reader(node, codec::Strictness::Lenient);
    auto secret = reader.secret(name);
    reader.require(name);
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    return std::move(*secret);
}

} // namespace sb::client
