// Routes for the key service: one reports which keys protect the stored data, and the other
// re-encrypts that data with the current key.
#include "server/maintenance/kms_rewrap.h"
#include "server/maintenance/routes.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

constexpr std::int64_t usualBatch = 50;
constexpr std::int64_t largestBatch = 200;

} // namespace

void addKmsRoutes(Routes &routes, const services::KmsRewrap &rewrap)
{
    const Route integrationEdit{.permission = permissions::integrationEdit};

    // The key service is an integration, so these routes need the same permission as other
    // integrations.
    routes.get(paths::kms, integrationEdit,
               [&](const Request &) { return respondWith(orRefuse(rewrap.status())); });

    routes.post(paths::kmsRewrap, integrationEdit, [&](const Request &request) {
        QUuid after;
        std::int64_t limit = usualBatch;
        readOptionalBody(request, codec::Strictness::Strict, [&](codec::ObjectReader &body) {
            after = body.uuid(u"after").value_or(QUuid());
            limit = body.integer(u"limit").value_or(usualBatch);
            if (limit < 1 || limit > largestBatch)
                body.fault(body.pointerTo(u"limit"),
                           u"must be a whole number between 1 and %1"_s.arg(largestBatch));
        });
        return respondWith(orRefuse(rewrap.rewrap(request.call, after, static_cast<int>(limit))));
    });
}

} // namespace sb::handlers
