#include "shared/client/inventory_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace names = contract::query_names;

namespace {

core::Result<Page<api::DiscoveredSecret>> itemsFrom(const codec::JsonNode &node)
{
    Page<api::DiscoveredSecret> page;
    codec::ObjectReader reader(node, codec::Strictness::Lenient);
    api::readValue(reader, u"items"_s, page.items);
    api::readValue(reader, u"note"_s, page.note);
    reader.require(u"items");
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    return page;
}

core::Result<QUuid> idFrom(const codec::JsonNode &node)
{
    codec::ObjectReader reader(node, codec::Strictness::Lenient);
    const QUuid id = reader.requiredUuid(u"id");
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    return id;
}

ApiCall discoveryCall(const QString &provider, const QString &clusterName, const QString &agentId,
                      const KeyText &key)
{
    codec::JsonWriter json;
    json.beginObject()
        .field(u"job_type", u"discover"_s)
        .key(u"agent_scope")
        .beginObject()
        .fieldIfPresent(u"provider", provider)
        .fieldIfPresent(u"cluster_name", clusterName)
        .fieldIfPresent(u"agent_id", agentId)
        .endObject()
        .key(u"payload")
        .beginObject()
        .field(u"target_provider_type", provider)
        .endObject()
        .endObject();
    return creation(contract::pathOf(routes::jobs), key, json.take());
}

ApiCall storeDiscoveryCall(const api::Store &store, const KeyText &key)
{
    return discoveryCall(store.providerType, store.name, {}, key);
}

ApiCall comparisonStartCall(const api::ComparisonInput &sides)
{
    return {.method = "POST",
            .path = contract::pathOf(routes::comparisons),
            .body = api::creationBody(sides)};
}

ApiCall comparisonCall(const api::ComparisonInput &sides, core::Timestamp since,
                       std::chrono::seconds wait)
{
    const Query query{
        {names::left, sides.left}, {names::right, sides.right}, {names::since, textOf(since)}};
    return {.path = contract::pathOf(routes::comparisons) + queryText(query),
            .headers = {{"Prefer"_ba, "wait="_ba + QByteArray::number(wait.count())}}};
}

} // namespace

InventoryApi::InventoryApi(const BrokerClient &broker)
    : jobs(broker,
           [](const JobFilter &filter, const PageRequest &page) {
               return pageOf(contract::pathOf(routes::jobs), page,
                             filters({{names::status, filter.status},
                                      {names::jobType, filter.jobType},
                                      {names::agentId, filter.agentId},
                                      {names::requestId, filter.requestId}}));
           }),
      job(broker, callAt(routes::job)),
      discover(
          broker,
          [](const QString &provider, const QString &clusterName, const KeyText &key) {
              return discoveryCall(provider, clusterName, {}, key);
          },
          idFrom),
      discoverStore(broker, storeDiscoveryCall, idFrom),
      resolveName(broker,
                  [](const QString &name) {
                      return ApiCall{.path = contract::pathOf(routes::secretNames) +
                                             queryText({{names::secretName, name}})};
                  }),
      resolveNames(broker,
                   [](const QStringList &secretNames) {
                       codec::JsonWriter json;
                       json.beginObject().field(u"secret_names", secretNames).endObject();
                       return ApiCall{.method = "POST",
                                      .path = contract::pathOf(routes::secretNames),
                                      .body = json.take()};
                   }),
      details(broker, callAt(routes::secretDetails)),
      refresh(broker, callAt(routes::secretRefresh, "POST")),
      history(broker,
              [](const QUuid &id, const QString &type, const PageRequest &page) {
                  return pageOf(contract::pathOf(routes::secretHistory, id), page,
                                filters({{names::type, type}}));
              }),
      setDue(broker,
             [](const QUuid &id, const api::SecretDueEdit &due) {
                 return change(contract::pathOf(routes::secretDue, id), api::changeBody(due));
             }),
      setOutsideChanges(broker,
                        [](const QUuid &id, bool isOn) {
                            return change(
                                contract::pathOf(routes::secretWatch, id),
                                api::changeBody(api::SecretDetails{.outsideChanges = isOn}));
                        }),
      acknowledge(broker,
                  [](const QUuid &id, core::Timestamp noticedAt) {
                      return ApiCall{.method = "POST",
                                     .path = contract::pathOf(routes::secretAcknowledge, id),
                                     .body = api::changeBody(api::SecretAcknowledgement{
                                         .changedOutsideAt = noticedAt})};
                  }),
      summary(broker, callAt(routes::secretsSummary)), startComparison(broker, comparisonStartCall),
      comparison(broker, comparisonCall), stores(broker, PagesAt{routes::stores}),
      setAutoDiscover(broker,
                      [](const QUuid &id, bool isOn) {
                          return change(contract::pathOf(routes::storeDiscovery, id),
                                        api::changeBody(api::Store{.autoDiscover = isOn}));
                      }),
      confirmMount(broker,
                   [](const QUuid &id, const QString &mount) {
                       return change(contract::pathOf(routes::storeDefaultMount, id),
                                     api::changeBody(api::DefaultMountEdit{mount}));
                   }),
      renameStore(broker,
                  [](const QUuid &id, const QString &name) {
                      return change(contract::pathOf(routes::storeName, id),
                                    api::changeBody(api::StoreNameEdit{.name = name}));
                  }),
      forgetStore(broker, deletionAt(routes::store)), m_broker(broker)
{}

void InventoryApi::secrets(const SecretFilter &filter, const PageRequest &page, QObject *context,
                           ResponseCallback<Page<api::DiscoveredSecret>> callback) const
{
    const bool withKeys = filter.withKeys && !filter.search.isEmpty();
    Query query{{names::search, filter.search},
                {names::withKeys, withKeys ? u"true"_s : QString()},
                {names::dueBefore, textOf(filter.dueBefore)},
                {names::changedOutside, filter.changedOutside ? u"true"_s : QString()},
                {names::clusterName, filter.clusterName},
                {names::provider, filter.provider},
                {names::refPrefix, filter.refPrefix},
                {names::status, filter.status}};
    for (const QString &label : filter.labels)
        query.emplace_back(names::label, label);
    if (filter.order)
        query.emplace_back(names::sort, api::OpenEnum<api::SecretOrder>(*filter.order).text());
    m_broker.exchange(
        pageOf(contract::pathOf(routes::secrets), page, filters(query)), context,
        [callback = std::move(callback)](const ApiResult<DocumentResponse> &response) {
            auto found = objectIn(response, itemsFrom);
            if (found)
                found->nextCursor = response->nextCursor;
            callback(std::move(found));
        });
}

} // namespace sb::client
