// Inventory of discovered secrets, for users.
#include "server/inventory/routes.h"
#include "server/inventory/secret_inventory.h"
#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

/// `isImpossible` is set when one label is requested with two values, which no secret has.
struct Wanted
{
    storage::SecretFilter filter = {};
    bool isImpossible = false;
};

QStringList searchWordsOf(const std::optional<QString> &text)
{
    return text.value_or(QString()).simplified().split(u' ', Qt::SkipEmptyParts);
}

Wanted wantedFrom(const Request &request)
{
    Wanted wanted{
        .filter = {.ids = orRefuse(idPrefixQuery(request)),
                   .clusterName = request.queryText(names::clusterName),
                   .providerType = request.queryText(names::provider),
                   .refPrefix = request.queryText(names::refPrefix),
                   .words = searchWordsOf(request.queryText(names::search)),
                   .status = orRefuse(wordQuery<api::SecretStatus>(request, names::status))}};
    for (const auto &[name, value] : request.query) {
        if (name != names::label)
            continue;
        const qsizetype colon = value.indexOf(u':');
        if (colon <= 0)
            http::refuse(ErrorCode::InvalidQuery, u"must have the form KEY:VALUE"_s, names::label);
        const QString key = value.left(colon);
        const QString text = value.mid(colon + 1);
        wanted.isImpossible = wanted.isImpossible || (wanted.filter.labels.contains(key) &&
                                                      wanted.filter.labels.value(key) != text);
        wanted.filter.labels.insert(key, text);
    }
    return wanted;
}

storage::SecretPageRequest secretPageOf(const Request &request)
{
    const auto page = orRefuse(pageRequestOf(request));
    storage::SecretPageRequest wanted{.limit = page.limit};
    if (page.after)
        wanted.after = page.after->id;
    const auto offset = orRefuse(wholeNumberQuery(request, names::offset));
    if (offset && page.after)
        http::refuse(ErrorCode::InvalidQuery, u"must be left out when cursor is set"_s,
                     names::offset);
    wanted.offset = offset.value_or(0);
    return wanted;
}

} // namespace

void addSecretRoutes(Routes &routes, const services::SecretInventory &inventory)
{
    routes.get(paths::secrets,
               {.permission = permissions::secretList,
                .query = {names::search, names::idPrefix, names::clusterName, names::provider,
                          names::refPrefix, names::status, names::label, names::limit,
                          names::offset, names::cursor}},
               [&](const Request &request) {
                   const Wanted wanted = wantedFrom(request);
                   const auto page = secretPageOf(request);
                   storage::SecretPage secrets;
                   if (!wanted.isImpossible)
                       secrets = orRefuse(inventory.list(request.call, wanted.filter, page));
                   codec::JsonWriter json;
                   json.beginObject().key(u"items").beginArray();
                   for (const api::DiscoveredSecret &secret : secrets.items)
                       api::writeObject(json, secret);
                   json.endArray().field(u"total", secrets.total).endObject();
                   Response response = Response::json(json.take());
                   if (secrets.next)
                       addNextLink(response, request,
                                   domain::PageCursor{.time = secrets.items.back().firstSeenAt,
                                                      .id = *secrets.next});
                   return response;
               });

    routes.get(paths::secret, {.permission = permissions::secretList}, [&](const Request &request) {
        return respondWith(orRefuse(inventory.get(request.call, idOf(request))));
    });
}

} // namespace sb::handlers
