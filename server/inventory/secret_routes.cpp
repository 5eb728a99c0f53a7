// Routes through which users browse the discovered secrets.
#include "server/inventory/routes.h"
#include "server/inventory/secret_inventory.h"
#include "server/inventory/secret_pages.h"
#include "server/inventory/secret_text.h"
#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"
#include "shared/api/request_text.h"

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
                   .withKeys = orRefuse(flagQuery(request, names::withKeys)),
                   .dueBefore = orRefuse(timeQuery(request, names::dueBefore)),
                   .changedOutside = orRefuse(flagQuery(request, names::changedOutside)),
                   .status = orRefuse(enumQuery<api::SecretStatus>(request, names::status))}};
    for (const auto &[name, value] : request.query) {
        if (name != names::label)
            continue;
        const qsizetype colon = value.indexOf(u':');
        if (colon <= 0)
            http::refuse(ErrorCode::InvalidQuery, u"must be in the form KEY:VALUE"_s, names::label);
        const QString key = value.left(colon);
        const QString text = value.mid(colon + 1);
        wanted.isImpossible = wanted.isImpossible || (wanted.filter.labels.contains(key) &&
                                                      wanted.filter.labels.value(key) != text);
        wanted.filter.labels.insert(key, text);
    }
    return wanted;
}

storage::SecretPageRequest secretPageOf(const Request &request, const domain::PageRequest &page)
{
    storage::SecretPageRequest wanted{.limit = page.limit};
    if (const auto order = orRefuse(enumQuery<api::SecretOrder>(request, names::sort)))
        wanted.order = api::fromName<api::SecretOrder>(*order).value();
    const auto offset = orRefuse(wholeNumberQuery(request, names::offset));
    if (offset && request.queryText(names::cursor))
        http::refuse(ErrorCode::InvalidQuery, u"cannot be combined with cursor"_s, names::offset);
    if (page.after) {
        wanted.after = page.after->id;
        wanted.afterSortKey = page.after->time.micros;
    } else {
        wanted.offset = offset.value_or(0);
    }
    return wanted;
}

WrappedPage<api::DiscoveredSecret, domain::PageCursor> withTotal(const storage::SecretPage &secrets)
{
    codec::JsonWriter json;
    json.beginObject().key(u"items").beginArray().endArray();
    json.field(u"total", secrets.total)
        .fieldIfPresent(u"note", domain::unsearchedKeysText(secrets.withUnknownKeys))
        .endObject();
    std::optional<domain::PageCursor> next;
    if (secrets.next)
        next = {.time = core::Timestamp{secrets.lastSortKey}, .id = *secrets.next};
    return {.items = {secrets.items.begin(), secrets.items.end()},
            .next = next,
            .envelope = json.take()};
}

Response respondWithLink(const QString &pagesUrl, api::SecretDetails secret)
{
    secret.url = api::secretUrl(pagesUrl, secret.id);
    return respondWith(secret);
}

} // namespace

void addSecretRoutes(Routes &routes, const services::SecretInventory &inventory)
{
    routes.get(
        paths::secrets,
        {.permission = permissions::secretList,
         .query = {names::search, names::idPrefix, names::clusterName, names::provider,
                   names::refPrefix, names::status, names::label, names::withKeys, names::dueBefore,
                   names::changedOutside, names::sort, names::limit, names::offset, names::cursor}},
        [&](const Request &request) {
            const Wanted wanted = wantedFrom(request);
            return respondWithPage(request, [&](const domain::PageRequest &position) {
                const auto page = secretPageOf(request, position);
                return withTotal(wanted.isImpossible
                                     ? storage::SecretPage()
                                     : orRefuse(inventory.list(request.call, wanted.filter, page)));
            });
        });

    routes.get(
        paths::secretsSummary, {.permission = permissions::secretList},
        [&](const Request &request) { return respondWith(inventory.summary(request.call)); });

    routes.get(paths::secret, {.permission = permissions::secretList}, [&](const Request &request) {
        return respondWith(orRefuse(inventory.get(request.call, idOf(request))));
    });
}

void addSecretPageRoutes(Routes &routes, const services::SecretPages &pages,
                         const QString &pagesUrl)
{
    const Route see{.permission = permissions::secretList};
    const Route edit{.permission = permissions::projectEdit};

    routes.get(paths::secretDetails, see, [&](const Request &request) {
        return respondWithLink(pagesUrl, orRefuse(pages.get(request.call, idOf(request))));
    });

    routes.post(paths::secretRefresh, see, [&](const Request &request) {
        return respondWithLink(pagesUrl, orRefuse(pages.refresh(request.call, idOf(request))));
    });

    routes.put(paths::secretDue, edit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto due = replacementFrom<api::SecretDueEdit>(request);
        return respondWithLink(pagesUrl, orRefuse(pages.setDue(request.call, id, due)));
    });

    routes.put(paths::secretWatch, edit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const bool isOn = changeFrom<api::SecretDetails>(request).outsideChanges;
        return respondWithLink(pagesUrl, orRefuse(pages.setWatch(request.call, id, isOn)));
    });

    routes.post(paths::secretAcknowledge, edit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto noticedAt = changeFrom<api::SecretAcknowledgement>(request).changedOutsideAt;
        return respondWithLink(pagesUrl, orRefuse(pages.acknowledge(request.call, id, noticedAt)));
    });
}

} // namespace sb::handlers
