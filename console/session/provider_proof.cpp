#include "console/session/provider_proof.h"

#include "shared/contract/routes.h"

#include <QDesktopServices>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiError;
using client::JsonResponse;
using client::ResponseCallback;

namespace {

client::ApiResult<void> noProof(const core::Error &why)
{
    return client::apiFailure(ApiError{.kind = ApiError::Kind::Refused, .error = why});
}

} // namespace

ProviderProof::ProviderProof(const Session &session, QObject *parent)
    : QObject(parent), m_session(session)
{}

ProviderProof::~ProviderProof() = default;

void ProviderProof::start(int maxAgeSeconds, ResponseCallback<void> callback)
{
    QObject *context = m_call.start();
    m_session.broker().get(
        contract::pathOf(contract::routes::authMethods), {}, context,
        m_call.ending<JsonResponse>([this, maxAgeSeconds, callback = std::move(callback)](
                                        const client::ApiResult<JsonResponse> &methods) {
            if (!methods)
                return callback(client::apiFailure(methods));
            openBrowser(client::browserServer(methods->value, m_session.profile().server),
                        maxAgeSeconds, callback);
        }));
}

void ProviderProof::openBrowser(const QUrl &server, int maxAgeSeconds,
                                const ResponseCallback<void> &callback)
{
    m_login = std::make_unique<client::BrowserLogin>(server, u"Secret Broker Console"_s);
    m_login->setMaxAge(maxAgeSeconds);
    if (const auto listening = m_login->listen(); !listening)
        return callback(noProof(listening.error()));
    connect(m_login.get(), &client::BrowserLogin::arrived, this,
            [this, callback](const QString &code) {
                QObject *context = m_call.start();
                m_login->prove(m_session.broker(), code, context, m_call.ending<void>(callback));
            });
    connect(m_login.get(), &client::BrowserLogin::refused, this, [callback](const QString &reason) {
        callback(noProof({.code = core::ErrorCode::BadRequest, .message = reason}));
    });
    if (!QDesktopServices::openUrl(m_login->address()))
        callback(noProof({.code = core::ErrorCode::Unavailable,
                          .message = tr("Could not open a browser on this computer.")}));
}

} // namespace sb::console

#include "moc_provider_proof.cpp"
