#include "shared/client/second_factor_api.h"

#include "shared/client/secret_member.h"
#include "shared/client/typed_method.h"
#include "shared/contract/security_key_routes.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

/// The server hashes two passwords at a time, so a call may have to wait.
constexpr std::chrono::seconds secondFactorTimeout(60);

core::Result<NewSecondFactor> newSecondFactorFrom(const codec::JsonNode &node)
{
    codec::ObjectReader reader(node, codec::Strictness::Lenient);
    auto secret = reader.secret(u"secret");
    auto url = reader.secret(u"url");
    reader.require(u"secret");
    reader.require(u"url");
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    NewSecondFactor made;
    made.secret = std::move(*secret);
    made.url = std::move(*url);
    return made;
}

core::Result<RecoveryCodes> recoveryCodesFrom(const codec::JsonNode &node)
{
    codec::ObjectReader reader(node, codec::Strictness::Lenient);
    const auto codes = reader.array(u"recovery_codes");
    reader.require(u"recovery_codes");
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    RecoveryCodes all;
    for (const codec::JsonNode &each : codes->elements())
        all.push_back(each.toSecret());
    return all;
}

core::Result<core::SecretBytes> addressFrom(const codec::JsonNode &node)
{
    return secretMember(node, u"url");
}

/// Builds a POST whose body maps each of `names` to the corresponding secret argument.
template <typename... Names> auto secretsTo(const char *route, Names... names)
{
    return [=](const auto &...secrets) {
        codec::JsonWriter json;
        json.beginObject();
        (json.key(names).utf8(viewOf(secrets)), ...);
        return ApiCall{.method = "POST",
                       .path = contract::pathOf(route),
                       .body = json.endObject().take(),
                       .timeout = secondFactorTimeout};
    };
}

} // namespace

SecondFactorApi::SecondFactorApi(const BrokerClient &broker)
    : get(broker, callAt(routes::secondFactor)),
      begin(broker, secretsTo(routes::secondFactor, u"password"), newSecondFactorFrom),
      confirm(broker, secretsTo(routes::secondFactorConfirm, u"code"), recoveryCodesFrom),
      disable(broker, secretsTo(routes::secondFactorDisable, u"password", u"code")),
      addKey(broker, secretsTo(routes::securityKeys, u"password", u"code"), addressFrom),
      reset(broker, deletionAt(routes::userSecondFactor))
{}

} // namespace sb::client
