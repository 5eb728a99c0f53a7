#pragma once

namespace sb::services {
class ConcurrencyLimit;
struct ListenerParts;
} // namespace sb::services

namespace sb::handlers {

class Routes;

/// `places` limits the number of listeners, because each of them holds a connection.
void addEventRoutes(Routes &routes, const services::ListenerParts &parts,
                    const services::ConcurrencyLimit &places);

} // namespace sb::handlers
