#include "agent/google/google_settings.h"

#include "agent/google/google_login.h"
#include "agent/providers/setting_forms.h"
#include "shared/process/setting_source.h"

#include <QRegularExpression>

namespace sb::agent {

using namespace Qt::StringLiterals;
using process::SettingSource;

namespace {

void readGoogleLocations(SettingSource &settings, GoogleSettings &google)
{
    static const QRegularExpression form(u"\\A[a-z][a-z0-9-]{0,40}\\z"_s);
    google.location = settings.text(u"SB_GCP_LOCATION"_s).value_or(QString());
    if (!google.location.isEmpty() &&
        (!form.match(google.location).hasMatch() || google.location == "global"_L1))
        settings.addMalformed(u"SB_GCP_LOCATION"_s,
                              u"must be a location such as europe-west3, or empty for global "
                              "secrets"_s);
    const QString replicas = settings.text(u"SB_GCP_REPLICAS"_s).value_or(QString());
    for (const QString &replica : replicas.split(u',', Qt::SkipEmptyParts))
        google.replicas.append(replica.trimmed());
    if (google.replicas.filter(form) != google.replicas)
        settings.addMalformed(u"SB_GCP_REPLICAS"_s,
                              u"must be a comma-separated list of locations"_s);
    if (!google.replicas.isEmpty() && !google.location.isEmpty())
        settings.addProblem(u"SB_GCP_REPLICAS"_s,
                            u"cannot be used with SB_GCP_LOCATION, because regional secrets have "
                            "no replicas"_s);
}

void readGoogleLogin(SettingSource &settings, bool mayAskMachine, GoogleSettings &google)
{
    google.credentialsFile = settings.text(u"GOOGLE_APPLICATION_CREDENTIALS"_s).value_or(QString());
    const QString host =
        settings.text(u"GCE_METADATA_HOST"_s).value_or(u"metadata.google.internal"_s);
    if (!google.tokenCommand.words.isEmpty()) {
        if (!google.credentialsFile.isEmpty() || mayAskMachine)
            settings.addProblem(google.tokenCommand.setting,
                                u"cannot be combined with another login method: "
                                u"GOOGLE_APPLICATION_CREDENTIALS or SB_GCP_METADATA"_s);
    } else if (!google.credentialsFile.isEmpty()) {
        if (const auto fit = checkGoogleCredentials(google); !fit)
            settings.addProblem(u"GOOGLE_APPLICATION_CREDENTIALS"_s,
                                u"cannot be used. "_s + fit.error().message);
    } else if (mayAskMachine) {
        const QUrl url(u"http://"_s + host, QUrl::StrictMode);
        google.metadataService = url;
        if (!url.isValid() || !url.userInfo().isEmpty() || host.contains(u'/'))
            settings.addMalformed(u"GCE_METADATA_HOST"_s, u"must be HOST or HOST:PORT"_s);
    } else {
        settings.addProblem(u"SB_GCP_PROJECT"_s,
                            u"requires GOOGLE_APPLICATION_CREDENTIALS, SB_GCP_TOKEN_COMMAND, or "
                            u"SB_GCP_METADATA=true to use the account of this machine or pod"_s);
    }
}

} // namespace

GoogleSettings readGoogle(SettingSource &settings, bool mayBePlain)
{
    // The IDs of old projects have a domain prefix.
    static const QRegularExpression form(u"\\A(?:[a-z0-9][a-z0-9.-]*:)?[a-z0-9][a-z0-9-]*\\z"_s);
    GoogleSettings google{.project = settings.text(u"SB_GCP_PROJECT"_s).value_or(QString()),
                          .mayBePlain = mayBePlain};
    readGoogleLocations(settings, google);
    google.endpoint = endpointFrom(settings, u"SB_GCP_ENDPOINT"_s, false, mayBePlain);
    for (const QSslCertificate &certificate : certificatesFrom(settings, u"SB_GCP_CA_FILE"_s))
        google.caPem += certificate.toPem();
    const bool mayAskMachine = settings.flag(u"SB_GCP_METADATA"_s, false);
    google.tokenCommand = tokenCommandFrom(settings, u"SB_GCP_TOKEN_COMMAND"_s);
    if (google.project.isEmpty())
        return google;
    if (!form.match(google.project).hasMatch())
        settings.addMalformed(u"SB_GCP_PROJECT"_s,
                              u"must be a project ID or number, such as shop-prod"_s);
    if (google.endpoint.isEmpty())
        google.endpoint =
            QUrl(google.location.isEmpty()
                     ? u"https://secretmanager.googleapis.com"_s
                     : u"https://secretmanager.%1.rep.googleapis.com"_s.arg(google.location));
    readGoogleLogin(settings, mayAskMachine, google);
    return google;
}

} // namespace sb::agent
