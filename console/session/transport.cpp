#include "console/session/transport.h"

#include "console/style/tr.h"

namespace sb::console {

using namespace Qt::StringLiterals;

core::Result<client::TransportSettings> transportFor(const ConnectionProfile &profile)
{
    if (profile.server.scheme() == "http"_L1 && !profile.allowsPlainHttp &&
        !client::isThisMachine(profile.server.host()))
        return core::failure(core::ErrorCode::InvalidValue,
                             tr("The connection to %1 would not be encrypted. Use "
                                "https, or allow HTTP under “Advanced”.")
                                 .arg(profile.server.host()));
    client::TransportSettings settings{.pinnedCertificate = profile.pinnedCertificate.toLatin1(),
                                       .userAgent = client::userAgentOf("sb-console")};
    if (profile.caFile.isEmpty())
        return settings;
    auto certificates = client::caCertificatesFrom(profile.caFile);
    if (!certificates)
        return core::failure(core::ErrorCode::InvalidValue,
                             tr("Cannot use the certificate file %1: %2")
                                 .arg(profile.caFile, certificates.error().message));
    settings.caCertificates = std::move(*certificates);
    return settings;
}

} // namespace sb::console
