// The system of a pipeline, like GitHub Actions: it publishes its keys, and gives jobs their
// tokens.
#pragma once

#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/fakes/token_signer.h"

#include <algorithm>
#include <memory>
#include <mutex>

#include <QDateTime>
#include <QJsonDocument>
#include <QUrlQuery>

namespace sb::test {

class PipelineIssuer
{
public:
    /// With it, a job asks `/token` for a token.
    static constexpr char jobSecret[] = "secret-of-the-job";

    [[nodiscard]] QString issuer() const { return server.url().toString(); }

    /// `changes` replaces claims, and removes those that are null.
    [[nodiscard]] QJsonObject claims(const QString &audience, const QJsonObject &changes = {}) const
    {
        const qint64 now = QDateTime::currentSecsSinceEpoch();
        QJsonObject all = QJsonDocument::fromJson(R"({"sub":"repo:acme/shop:ref:refs/heads/main",
            "repository":"acme/shop","repository_id":"456789","ref":"refs/heads/main",
            "actor":"octocat","run_id":"17"})")
                              .object();
        all.insert(u"iss", issuer());
        all.insert(u"aud", audience);
        all.insert(u"iat", now);
        all.insert(u"exp", now + 600);
        for (const QString &name : changes.keys())
            all.insert(name, changes[name].isNull() ? QJsonValue::Undefined : changes[name]);
        return all;
    }

    [[nodiscard]] QByteArray token(const QString &audience, const QJsonObject &changes = {}) const
    {
        const std::lock_guard lock(m_mutex);
        return m_signer->sign(claims(audience, changes), QStringLiteral("RS256"));
    }

    [[nodiscard]] QByteArray keySet() const
    {
        const std::lock_guard lock(m_mutex);
        return m_signer->keySet();
    }

    void replaceKeys(const QString &id)
    {
        const std::lock_guard lock(m_mutex);
        m_signer = std::make_unique<TokenSigner>(id);
    }

    [[nodiscard]] qsizetype callsOf(const QByteArray &path) const
    {
        return std::ranges::count_if(server.requests(), [&](const ScriptedRequest &request) {
            return request.target.startsWith(path);
        });
    }

private:
    [[nodiscard]] ScriptedResponse respond(const ScriptedRequest &request) const
    {
        const QUrl target = QUrl::fromEncoded(request.target);
        const QByteArray own = issuer().toLatin1();
        if (target.path() == u"/.well-known/openid-configuration")
            return {.body = R"({"issuer":")" + own + R"(","jwks_uri":")" + own + R"(/keys"})"};
        if (target.path() == u"/keys")
            return {.body = keySet()};
        if (request.header("authorization") != QByteArray("Bearer ").append(jobSecret))
            return {.status = 403};
        const QString audience =
            QUrlQuery(target).queryItemValue(QStringLiteral("audience"), QUrl::FullyDecoded);
        return {.body = R"({"value":")" + token(audience) + R"("})"};
    }

    mutable std::mutex m_mutex;
    std::unique_ptr<TokenSigner> m_signer = std::make_unique<TokenSigner>();

public:
    /// Destroyed first, because its thread uses the other members.
    ScriptedHttpServer server{[this](const ScriptedRequest &request) { return respond(request); }};
};

} // namespace sb::test
