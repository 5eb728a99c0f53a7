#include "shared/client/agent_registry_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

QByteArray agentScopeJson(const QStringList &providers, const QStringList &clusters)
{
    codec::JsonWriter json;
    json.beginObject();
    if (!providers.isEmpty())
        json.field(u"providers", providers);
    if (!clusters.isEmpty())
        json.field(u"clusters", clusters);
    return json.endObject().take();
}

core::Result<MintedAgent> mintedAgentFrom(const codec::JsonNode &node)
{
    codec::ObjectReader reader(node, codec::Strictness::Lenient);
    MintedAgent agent;
    agent.id = reader.requiredUuid(u"id");
    agent.name = reader.requiredText(u"name");
    auto secret = reader.secret(u"agent_secret");
    reader.require(u"agent_secret");
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    agent.secret = std::move(*secret);
    return agent;
}

core::Result<InvitedAgent> invitedAgentFrom(const codec::JsonNode &node)
{
    codec::ObjectReader reader(node, codec::Strictness::Lenient);
    InvitedAgent agent;
    agent.id = reader.requiredUuid(u"id");
    agent.name = reader.requiredText(u"name");
    auto token = reader.secret(u"token");
    const auto expiresAt = reader.time(u"expires_at");
    reader.require(u"token");
    reader.require(u"expires_at");
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    agent.token = std::move(*token);
    agent.expiresAt = *expiresAt;
    return agent;
}

core::Result<core::SecretBytes> agentSecretFrom(const codec::JsonNode &node)
{
    codec::ObjectReader reader(node, codec::Strictness::Lenient);
    auto secret = reader.secret(u"agent_secret");
    reader.require(u"agent_secret");
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    return std::move(*secret);
}

} // namespace

AgentRegistryApi::AgentRegistryApi(const BrokerClient &broker)
    : list(broker, PagesAt{routes::agents}), get(broker, callAt(routes::agent)),
      mint(
          broker,
          [](const QString &name, const QStringList &providers, const QStringList &clusters,
             const KeyText &key) {
              codec::JsonWriter json;
              json.beginObject()
                  .field(u"name", name)
                  .key(u"scope")
                  .raw(agentScopeJson(providers, clusters))
                  .endObject();
              return creation(contract::pathOf(routes::agents), key, json.take());
          },
          mintedAgentFrom),
      invite(
          broker,
          [](const QString &name, const QStringList &providers, const QStringList &clusters,
             std::chrono::seconds valid, const KeyText &key) {
              codec::JsonWriter json;
              json.beginObject()
                  .field(u"name", name)
                  .key(u"scope")
                  .raw(agentScopeJson(providers, clusters))
                  .field(u"valid_seconds", std::int64_t{valid.count()})
                  .endObject();
              return creation(contract::pathOf(routes::agentEnrollments), key, json.take());
          },
          invitedAgentFrom),
      rotate(
          broker,
          [](const QUuid &id, std::chrono::seconds grace, const KeyText &key) {
              codec::JsonWriter json;
              json.beginObject().field(u"grace_seconds", std::int64_t{grace.count()}).endObject();
              return creation(contract::pathOf(routes::agentRotate, id), key, json.take());
          },
          agentSecretFrom),
      revoke(broker, [](const QUuid &id, const QString &reason) {
          codec::JsonWriter json;
          json.beginObject().fieldIfPresent(u"reason", reason).endObject();
          return ApiCall{.method = "POST",
                         .path = contract::pathOf(routes::agentRevoke, id),
                         .body = json.take()};
      })
{}

core::SecretBytes agentIdentity(const QUuid &id, const QString &name,
                                const core::SecretBytes &secret)
{
    codec::JsonWriter json;
    json.beginObject()
        .field(u"agent_id", id)
        .field(u"name", name)
        .key(u"agent_secret")
        .utf8(viewOf(secret))
        .endObject();
    QByteArray text = json.take();
    return core::SecretBytes::takeFrom(text);
}

} // namespace sb::client
