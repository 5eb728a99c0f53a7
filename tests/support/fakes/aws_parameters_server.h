// A fake AWS Parameter Store for sb-agent, based on the API reference. It checks what moto doesn't:
// sizes, patterns and braces. An omitted key means the default key, and the account's default tier
// is the advanced one.
#pragma once

#include "tests/support/fakes/aws_secrets_server.h"

#include <mutex>

namespace sb::test {

class AwsParametersServer
{
public:
    AwsParametersServer();

    /// Settings for sb-agent, which keep it from looking for credentials anywhere else.
    [[nodiscard]] std::map<QString, QString> settings() const;

    /// Adds a version, like another client. `members` override those of the previous version, or
    /// of a standard SecureString with the default key.
    void put(const QString &name, const QByteArray &value, const QJsonObject &members = {});
    void remove(const QString &name);
    /// Returns all versions ever written, oldest first, as GetParameterHistory describes them.
    [[nodiscard]] std::vector<QJsonObject> versions(const QString &name) const;
    /// Returns the latest value, or nothing.
    [[nodiscard]] QByteArray content(const QString &name) const;
    /// Makes the next reads of the latest version return the one before it.
    void lagReads(int reads);

    /// Decides about a fault before each call. The function may call methods of this object.
    void intercept(std::function<std::optional<AwsFault>(const QByteArray &operation)> fault);
    /// Returns the bodies of all calls of this operation, except for the agent's probes.
    [[nodiscard]] std::vector<QJsonObject> calls(const QByteArray &operation) const;

private:
    using Versions = std::vector<QJsonObject>;

    ScriptedResponse respond(const ScriptedRequest &request);
    ScriptedResponse get(const QJsonObject &body);
    [[nodiscard]] ScriptedResponse history(const QJsonObject &body) const;
    [[nodiscard]] ScriptedResponse describe(const QJsonObject &body) const;
    ScriptedResponse write(const QJsonObject &body);

    mutable std::recursive_mutex m_mutex;
    std::function<std::optional<AwsFault>(const QByteArray &)> m_fault;
    /// By name, with a leading slash.
    std::map<QString, Versions> m_parameters;
    std::map<QByteArray, std::vector<QJsonObject>> m_calls;
    int m_laggingReads = 0;
    /// Destroyed first because it is the last member. No request can then use destroyed data.
    std::unique_ptr<ScriptedHttpServer> m_server;
};

} // namespace sb::test
