#include "agent/providers/setting_forms.h"

#include "shared/client/http_client.h"
#include "shared/process/setting_source.h"

namespace sb::agent {

using namespace Qt::StringLiterals;
using process::SettingSource;

QUrl endpointFrom(SettingSource &settings, const QString &name, bool isRequired, bool mayBePlain)
{
    const auto text = settings.text(name);
    if (!text) {
        if (isRequired)
            settings.addProblem(name, u"must be set"_s);
        return {};
    }
    const QUrl url(*text, QUrl::StrictMode);
    const bool isHttp = url.scheme() == "http"_L1 || url.scheme() == "https"_L1;
    if (!url.isValid() || !isHttp || url.host().isEmpty() || url.hasQuery() || url.hasFragment() ||
        !url.userInfo().isEmpty()) {
        settings.addMalformed(name, u"must be a URL such as https://broker.example"_s);
        return {};
    }
    if (url.scheme() == "http"_L1 && !mayBePlain) {
        settings.addProblem(name,
                            u"must be an https URL. To use http, set SB_INSECURE_TRANSPORT=true"_s);
        return {};
    }
    return url;
}

QString validateFile(const core::Error &error)
{
    return error.message.front().isLower() ? error.message : u"cannot be used. "_s + error.message;
}

QList<QSslCertificate> certificatesFrom(SettingSource &settings, const QString &name)
{
    const auto path = settings.text(name);
    if (!path)
        return {};
    auto certificates = client::caCertificatesFrom(*path);
    if (!certificates) {
        settings.addProblem(name, validateFile(certificates.error()));
        return {};
    }
    return std::move(*certificates);
}

} // namespace sb::agent
