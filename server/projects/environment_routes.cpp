#include "server/platform/rest/routes.h"
#include "server/projects/environment_admin.h"
#include "server/projects/routes.h"
#include "shared/api/unknown_name.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

const std::vector<domain::KeyKind> environmentSortKeys{domain::KeyKind::Uuid,
                                                       domain::KeyKind::Text};

core::Result<void> checkType(const api::OpenEnum<api::EnvironmentType> &type)
{
    if (!type.isKnown())
        return core::failure(core::ErrorCode::InvalidValue,
                             api::unknownName<api::EnvironmentType>(u"type", type.text()),
                             u"/type"_s);
    return {};
}

Response environmentPage(const services::EnvironmentAdmin &environments, const Request &request,
                         const std::optional<QUuid> &projectId)
{
    const auto wanted = orRefuse(keyPageRequestOf(request, environmentSortKeys));
    return respondWithPage(request, wanted, [&](const auto &page) {
        return orRefuse(environments.list(request.call, projectId, page));
    });
}

domain::WatchEdit watchEditFrom(const Request &request)
{
    const auto body = orRefuse(request.jsonObject());
    const auto sent = orRefuse(api::replacementFrom<api::WatchRule>(body.root()));
    const codec::ObjectReader reader(body.root());
    const auto ifSent = [&](const QString &name, const auto &value) {
        return reader.has(name) ? std::optional(value) : std::nullopt;
    };
    return {.maxAgeSeconds = ifSent(u"max_age_seconds"_s, sent.maxAgeSeconds),
            .outsideChanges = ifSent(u"outside_changes"_s, sent.outsideChanges),
            .notificationChannels = ifSent(u"notification_channels"_s, sent.notificationChannels)};
}

} // namespace

void addEnvironmentRoutes(Routes &routes, const services::EnvironmentAdmin &environments)
{
    // Every edit needs a fresh login, because an environment's type and locations determine which
    // policy a request gets, and its watch determines who is notified of changes. The service also
    // checks that the permission covers the environment.
    const Route edit{.permission = permissions::projectEdit, .needsFreshLogin = true};

    routes.get(paths::projectEnvironments, paged, [&](const Request &request) {
        return environmentPage(environments, request, idOf(request));
    });

    routes.post(paths::environments,
                {.permission = permissions::projectEdit,
                 .idempotency = Idempotency::Replay,
                 .needsFreshLogin = true},
                [&](const Request &request) {
                    auto environment = newObjectFrom<api::Environment>(request);
                    // An empty string counts as absent.
                    if (environment.type.text().isEmpty())
                        environment.type = api::EnvironmentType::Other;
                    orRefuse(checkType(environment.type));
                    return respondWith(orRefuse(environments.create(request.call, environment)),
                                       201);
                });

    routes.get(paths::environments, paged, [&](const Request &request) {
        return environmentPage(environments, request, std::nullopt);
    });

    routes.get(paths::environment, [&](const Request &request) {
        return respondWith(orRefuse(environments.get(request.call, idOf(request))));
    });

    routes.remove(paths::environment, edit,
                  [&](const Request &request) { return removeFrom(environments, request); });

    routes.put(paths::environmentTargets, edit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto match = orRefuse(ifMatchOf(request));
        const auto targets = changeFrom<api::Environment>(request).targets;
        return respondReplaced(request,
                               orRefuse(environments.setTargets(request.call, id, targets, match)));
    });

    routes.put(paths::environmentType, edit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto match = orRefuse(ifMatchOf(request));
        const auto type = changeFrom<api::EnvironmentTypeEdit>(request).type;
        orRefuse(checkType(type));
        return respondReplaced(request,
                               orRefuse(environments.setType(request.call, id, type, match)));
    });

    routes.put(paths::environmentWatch, edit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto match = orRefuse(ifMatchOf(request));
        return respondWith(
            orRefuse(environments.setWatch(request.call, id, watchEditFrom(request), match)));
    });
}

} // namespace sb::handlers
