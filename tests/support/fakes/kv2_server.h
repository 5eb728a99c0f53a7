// A fake Vault or OpenBao for sb-agent: KV version 2 with check-and-set, logins and token renewal,
// as in the documentation of Vault's HTTP API.
#pragma once

#include "tests/support/fakes/scripted_http_server.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include <QString>

namespace sb::test {

class Kv2Server
{
public:
    Kv2Server();

    [[nodiscard]] QUrl url() const { return m_server->url(); }

    /// Always valid, unless `intercept` rejects it.
    [[nodiscard]] QByteArray token() const { return "hvs.root-of-the-test"; }

    /// Writes a new version. The path is everything after `/v1/`, e.g. `kv/data/team/app`.
    void put(const QByteArray &path, const QByteArray &json);
    /// Deletes the latest version and keeps its metadata, like Vault.
    void remove(const QByteArray &path);
    /// Takes back `remove`, like `vault kv undelete`.
    void undelete(const QByteArray &path);
    /// Deletes all versions, like `vault kv metadata delete`. The next one is version 1 again.
    void removeMetadata(const QByteArray &path);
    /// Dates each further version by `now`, which returns a time by RFC 3339. Without a clock, all
    /// secrets have the same fixed times.
    void useClock(std::function<QByteArray()> now);
    /// Sets custom metadata like `vault kv metadata put -custom-metadata`. `json` maps strings to
    /// strings.
    void describe(const QByteArray &path, const QByteArray &json);
    /// Sets the deletion time that the latest version reports, as in a mount with
    /// `delete_version_after`. The version is not really deleted at that time.
    void endAt(const QByteArray &path, const QByteArray &time);
    /// Changes the mount to KV version 1, which has no versions.
    void makeVersion1(const QByteArray &mount);
    /// Returns the latest content, or an empty value if there is none.
    [[nodiscard]] QByteArray content(const QByteArray &path) const;
    [[nodiscard]] int version(const QByteArray &path) const;
    /// Returns all versions, oldest first.
    [[nodiscard]] std::vector<QByteArray> history(const QByteArray &path) const;
    /// Carries out a request, but closes the connection without responding if `isLost` is true.
    void loseResponses(std::function<bool()> isLost);

    /// Sets the remaining lifetime that the token reports, in seconds. 0 means no limit.
    void limitToken(int seconds);
    /// Allows a login at auth/`mount`/login with `role` and `jwt`, or with both as role id and
    /// secret id. Each login returns a new token and invalidates the previous one.
    void allowLogin(const QByteArray &mount, const QString &role, const QString &jwt);
    /// Invalidates the tokens of all logins.
    void forgetLogins();
    [[nodiscard]] int logins() const;

    /// Runs before everything else. Its answer, if any, is sent instead of the normal one. It may
    /// call methods of this object.
    void intercept(std::function<std::optional<ScriptedResponse>(const ScriptedRequest &)> before);

    [[nodiscard]] ScriptedHttpServer &server() { return *m_server; }

    /// Returns all requests so far with `part` in their path.
    [[nodiscard]] std::vector<ScriptedRequest> requests(const QByteArray &part) const;

private:
    struct Entry
    {
        int version = 0;
        /// Empty if the latest version is deleted.
        QByteArray json = {};
        QByteArray custom = "null";
        /// Deletion time of the latest version. Empty means never.
        QByteArray end = {};
        std::vector<QByteArray> history = {};
        /// When each version was created, by its number. Empty without a clock.
        std::map<int, QByteArray> times = {};
        /// The versions that a client has deleted by their numbers.
        std::set<int> deleted = {};

        [[nodiscard]] QByteArray timeOf(int number, const QByteArray &withoutClock) const;
        [[nodiscard]] QByteArray metadataOf(int number, bool isDeleted) const;
    };

    ScriptedResponse respond(const ScriptedRequest &request);
    ScriptedResponse logIn(const ScriptedRequest &request);
    [[nodiscard]] ScriptedResponse lifeOfToken(const ScriptedRequest &request) const;
    [[nodiscard]] ScriptedResponse describeMount(const QByteArray &mount) const;
    [[nodiscard]] bool isVersion1(const QByteArray &path) const;
    ScriptedResponse respondAsVersion1(const ScriptedRequest &request, const QByteArray &path);
    ScriptedResponse respondAsVersion2(const ScriptedRequest &request, const QByteArray &path);
    [[nodiscard]] ScriptedResponse read(const QByteArray &path) const;
    [[nodiscard]] ScriptedResponse readVersion(const QByteArray &path, int version) const;
    [[nodiscard]] ScriptedResponse metadata(const QByteArray &path) const;
    [[nodiscard]] ScriptedResponse list(const QByteArray &path) const;
    ScriptedResponse write(const QByteArray &path, const ScriptedRequest &request);
    ScriptedResponse markVersions(const QByteArray &path, const QByteArray &body, bool isDeleted);

    mutable std::recursive_mutex m_mutex;
    std::function<std::optional<ScriptedResponse>(const ScriptedRequest &)> m_before;
    std::function<bool()> m_isLost;
    std::function<QByteArray()> m_now;
    std::map<QByteArray, Entry> m_entries;
    std::vector<QByteArray> m_version1;
    int m_tokenSeconds = 0;
    QByteArray m_loginPath;
    QString m_role;
    QString m_jwt;
    int m_logins = 0;
    QByteArray m_loginToken;
    /// Destroyed first because it is the last member. No request can then use destroyed data.
    std::unique_ptr<ScriptedHttpServer> m_server;
};

} // namespace sb::test
