#include "tests/support/fakes/kv2_server.h"

#include "shared/codec/object_members.h"

#include <algorithm>
#include <set>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace sb::test {

namespace {

/// The default limit `max_request_json_strings` of OpenBao.
constexpr qsizetype maxTexts = 1000;
constexpr const char *fixedVersionTime = "2026-05-30T10:11:12.1Z";

ScriptedResponse vaultRefusal(int status, const QByteArray &why)
{
    return {.status = status, .body = "{\"errors\":[\"" + why + "\"]}"};
}

/// Returns the member's original text, so that numbers keep all digits.
QByteArray memberJson(const QByteArray &object, const QString &name)
{
    const auto members = codec::membersOf(object);
    for (const codec::ObjectMember &member : *members) {
        if (member.name == name)
            return QByteArray::fromStdString(std::string(member.json.view()));
    }
    return {};
}

/// Merges as in RFC 7396, but without nested objects.
QByteArray mergedText(const QByteArray &object, const QByteArray &patch)
{
    auto members = codec::membersOf(object);
    auto changes = codec::membersOf(patch);
    for (codec::ObjectMember &change : *changes) {
        std::erase_if(*members, [&](const auto &member) { return member.name == change.name; });
        if (change.json.view() != "null")
            members->push_back(std::move(change));
    }
    return QByteArray::fromStdString(std::string(codec::objectFrom(*members).view()));
}

/// Vault has two forms of this call.
bool isVaultListing(const ScriptedRequest &request)
{
    return request.method == "LIST" ||
           (request.method == "GET" && request.target.endsWith("?list=true"));
}

} // namespace

QByteArray Kv2Server::Entry::timeOf(int number, const QByteArray &withoutClock) const
{
    return times.contains(number) ? times.at(number) : withoutClock;
}

QByteArray Kv2Server::Entry::metadataOf(int number, bool isDeleted) const
{
    return R"("metadata":{"created_time":")" + timeOf(number, fixedVersionTime) +
           R"(","custom_metadata":null,"deletion_time":")" +
           QByteArray(isDeleted ? "2026-05-30T10:11:13.1Z" : "") +
           R"(","destroyed":false,"version":)" + QByteArray::number(number) + "}";
}

Kv2Server::Kv2Server()
    : m_server(std::make_unique<ScriptedHttpServer>(
          [this](const ScriptedRequest &request) { return respond(request); }))
{}

void Kv2Server::put(const QByteArray &path, const QByteArray &json)
{
    const std::scoped_lock lock(m_mutex);
    Entry &entry = m_entries[path];
    ++entry.version;
    entry.json = json;
    entry.history.push_back(json);
    if (m_now)
        entry.times[entry.version] = m_now();
}

std::vector<QByteArray> Kv2Server::history(const QByteArray &path) const
{
    const std::scoped_lock lock(m_mutex);
    const auto entry = m_entries.find(path);
    return entry == m_entries.end() ? std::vector<QByteArray>() : entry->second.history;
}

void Kv2Server::loseResponses(std::function<bool()> isLost)
{
    const std::scoped_lock lock(m_mutex);
    m_isLost = std::move(isLost);
}

ScriptedResponse Kv2Server::readVersion(const QByteArray &path, int version) const
{
    const std::vector<QByteArray> versions = history(path);
    if (version < 1 || version > static_cast<int>(versions.size()))
        return {.status = 404, .body = "{\"errors\":[]}"};
    if (const Entry &entry = m_entries.at(path); entry.deleted.contains(version))
        return {.status = 404,
                .body = R"({"data":{"data":null,)" + entry.metadataOf(version, true) + "}}"};
    return {.body = "{\"data\":{\"data\":" + versions[static_cast<std::size_t>(version - 1)] + "," +
                    m_entries.at(path).metadataOf(version, false) + "}}"};
}

void Kv2Server::remove(const QByteArray &path)
{
    const std::scoped_lock lock(m_mutex);
    m_entries.at(path).json.clear();
}

void Kv2Server::undelete(const QByteArray &path)
{
    const std::scoped_lock lock(m_mutex);
    Entry &entry = m_entries.at(path);
    entry.json = entry.history.back();
    entry.deleted.erase(entry.version);
}

/// Like Vault, it ignores paths and versions that it does not have.
ScriptedResponse Kv2Server::markVersions(const QByteArray &path, const QByteArray &body,
                                         bool isDeleted)
{
    const QJsonArray versions = QJsonDocument::fromJson(body).object().value(u"versions").toArray();
    if (versions.isEmpty())
        return vaultRefusal(400, "no version number provided");
    const auto found = m_entries.find(path);
    if (found == m_entries.end())
        return {.status = 204};
    Entry &entry = found->second;
    for (const QJsonValue &version : versions) {
        if (isDeleted && version.toInt() <= entry.version)
            entry.deleted.insert(version.toInt());
        else
            entry.deleted.erase(version.toInt());
        if (version.toInt() == entry.version)
            entry.json = isDeleted ? QByteArray() : entry.history.back();
    }
    return {.status = 204};
}

void Kv2Server::removeMetadata(const QByteArray &path)
{
    const std::scoped_lock lock(m_mutex);
    m_entries.erase(path);
}

void Kv2Server::useClock(std::function<QByteArray()> now)
{
    const std::scoped_lock lock(m_mutex);
    m_now = std::move(now);
}

void Kv2Server::describe(const QByteArray &path, const QByteArray &json)
{
    const std::scoped_lock lock(m_mutex);
    m_entries.at(path).custom = json;
}

void Kv2Server::endAt(const QByteArray &path, const QByteArray &time)
{
    const std::scoped_lock lock(m_mutex);
    m_entries.at(path).end = time;
}

void Kv2Server::makeVersion1(const QByteArray &mount)
{
    const std::scoped_lock lock(m_mutex);
    m_version1.push_back(mount);
}

QByteArray Kv2Server::content(const QByteArray &path) const
{
    const std::scoped_lock lock(m_mutex);
    const auto entry = m_entries.find(path);
    return entry == m_entries.end() ? QByteArray() : entry->second.json;
}

int Kv2Server::version(const QByteArray &path) const
{
    const std::scoped_lock lock(m_mutex);
    const auto entry = m_entries.find(path);
    return entry == m_entries.end() ? 0 : entry->second.version;
}

void Kv2Server::limitToken(int seconds)
{
    const std::scoped_lock lock(m_mutex);
    m_tokenSeconds = seconds;
}

void Kv2Server::allowLogin(const QByteArray &mount, const QString &role, const QString &jwt)
{
    const std::scoped_lock lock(m_mutex);
    m_loginPath = "/v1/auth/" + mount + "/login";
    m_role = role;
    m_jwt = jwt;
}

void Kv2Server::forgetLogins()
{
    const std::scoped_lock lock(m_mutex);
    m_loginToken.clear();
}

int Kv2Server::logins() const
{
    const std::scoped_lock lock(m_mutex);
    return m_logins;
}

void Kv2Server::intercept(
    std::function<std::optional<ScriptedResponse>(const ScriptedRequest &)> before)
{
    const std::scoped_lock lock(m_mutex);
    m_before = std::move(before);
}

std::vector<ScriptedRequest> Kv2Server::requests(const QByteArray &part) const
{
    std::vector<ScriptedRequest> found = m_server->requests();
    std::erase_if(found, [&](const ScriptedRequest &each) { return !each.target.contains(part); });
    return found;
}

/// Runs in the server's thread.
ScriptedResponse Kv2Server::respond(const ScriptedRequest &request)
{
    const std::scoped_lock lock(m_mutex);
    if (m_before) {
        if (const auto intercepted = m_before(request))
            return *intercepted;
    }
    if (!m_loginPath.isEmpty() && request.target == m_loginPath)
        return logIn(request);
    const QByteArray shown = request.header("x-vault-token");
    if (shown.isEmpty() || (shown != token() && shown != m_loginToken))
        return vaultRefusal(403, "permission denied");
    if (request.target.startsWith("/v1/auth/token/"))
        return lifeOfToken(request);
    const QByteArray path =
        QByteArray::fromPercentEncoding(request.target.mid(4).replace("?list=true", ""));
    const QByteArray mounts = "sys/internal/ui/mounts/";
    if (path.startsWith(mounts))
        return describeMount(path.mid(mounts.size()) + '/');
    if (isVersion1(path))
        return respondAsVersion1(request, path);
    return respondAsVersion2(request, path);
}

ScriptedResponse Kv2Server::respondAsVersion2(const ScriptedRequest &request,
                                              const QByteArray &path)
{
    QByteArrayList parts = path.split('/');
    if (const QByteArray action = parts.value(1);
        request.method == "POST" && (action == "delete" || action == "undelete")) {
        parts[1] = "data";
        const ScriptedResponse marked =
            markVersions(parts.join('/'), request.body, action == "delete");
        return m_isLost && m_isLost() ? ScriptedResponse{.cut = true} : marked;
    }
    if (request.target.startsWith("/v1/") && path.contains("/metadata/")) {
        const QByteArray data = QByteArray(path).replace("/metadata/", "/data/");
        return isVaultListing(request) ? list(data) : metadata(data);
    }
    if (!request.target.startsWith("/v1/") || !path.contains("/data/"))
        return vaultRefusal(404, "no handler for route");
    if (request.method == "GET" && path.contains("?version="))
        return readVersion(path.left(path.indexOf('?')), path.mid(path.indexOf('=') + 1).toInt());
    if (request.method == "GET")
        return read(path);
    const bool isWrite = QByteArrayList{"POST", "PUT", "PATCH"}.contains(request.method);
    const ScriptedResponse done = isWrite ? write(path, request) : vaultRefusal(405, "unsupported");
    return m_isLost && m_isLost() ? ScriptedResponse{.cut = true} : done;
}

ScriptedResponse Kv2Server::describeMount(const QByteArray &mount) const
{
    // The answer names the mount that contains the path.
    const QByteArray holder = mount.startsWith("kv/") ? "kv/"_ba : mount;
    return {.body = R"({"data":{"path":")" + holder + R"(","type":"kv","options":)" +
                    QByteArray(isVersion1(mount) ? "null" : R"({"version":"2"})") + "}}"};
}

ScriptedResponse Kv2Server::logIn(const ScriptedRequest &request)
{
    const QJsonObject body = QJsonDocument::fromJson(request.body).object();
    const auto shows = [&](const QString &who, const QString &proof) {
        return body.value(who).toString() == m_role && body.value(proof).toString() == m_jwt;
    };
    if (!shows(u"role"_s, u"jwt"_s) && !shows(u"role_id"_s, u"secret_id"_s))
        return vaultRefusal(400, "invalid role or secret ID");
    m_loginToken = "hvs.login-" + QByteArray::number(++m_logins);
    return {.body = "{\"auth\":{\"client_token\":\"" + m_loginToken + "\",\"lease_duration\":" +
                    QByteArray::number(m_tokenSeconds) + ",\"renewable\":true}}"};
}

ScriptedResponse Kv2Server::lifeOfToken(const ScriptedRequest &request) const
{
    const QByteArray life = QByteArray::number(m_tokenSeconds) +
                            ",\"renewable\":" + (m_tokenSeconds > 0 ? "true" : "false") + "}}";
    if (request.method == "GET" && request.target.endsWith("/lookup-self"))
        return {.body = R"({"data":{"ttl":)" + life};
    if (request.method == "POST" && request.target.endsWith("/renew-self"))
        return {.body = R"({"auth":{"lease_duration":)" + life};
    return vaultRefusal(404, "unsupported path");
}

bool Kv2Server::isVersion1(const QByteArray &path) const
{
    return std::any_of(m_version1.begin(), m_version1.end(),
                       [&](const QByteArray &mount) { return path.startsWith(mount + '/'); });
}

ScriptedResponse Kv2Server::respondAsVersion1(const ScriptedRequest &request,
                                              const QByteArray &path)
{
    if (isVaultListing(request))
        return list(path);
    if (request.method == "POST" || request.method == "PUT") {
        m_entries[path].json = request.body;
        return {.status = 204};
    }
    const auto entry = m_entries.find(path);
    if (entry == m_entries.end())
        return {.status = 404, .body = "{\"errors\":[]}"};
    return {.body = "{\"data\":" + entry->second.json + "}"};
}

ScriptedResponse Kv2Server::read(const QByteArray &path) const
{
    const auto entry = m_entries.find(path);
    if (entry == m_entries.end())
        return {.status = 404, .body = "{\"errors\":[]}"};
    const bool isDeleted = entry->second.json.isEmpty();
    return {.status = isDeleted ? 404 : 200,
            .body = "{\"request_id\":\"r\",\"data\":{\"data\":" +
                    (isDeleted ? QByteArray("null") : entry->second.json) + "," +
                    entry->second.metadataOf(entry->second.version, isDeleted) + "}}"};
}

ScriptedResponse Kv2Server::metadata(const QByteArray &path) const
{
    const auto entry = m_entries.find(path);
    if (entry == m_entries.end())
        return {.status = 404, .body = "{\"errors\":[]}"};
    const QByteArray version = QByteArray::number(entry->second.version);
    const bool isDeleted = entry->second.json.isEmpty();
    const QByteArray created = entry->second.timeOf(1, "2026-05-30T10:11:12.123456789Z");
    const QByteArray updated = entry->second.timeOf(entry->second.version, "2026-06-30T10:11:12Z");
    return {.body = R"({"data":{"created_time":")" + created + R"(","current_version":)" + version +
                    R"(,"custom_metadata":)" + entry->second.custom + R"(,"updated_time":")" +
                    updated + R"(","versions":{")" + version + R"(":{"created_time":")" +
                    entry->second.timeOf(entry->second.version, fixedVersionTime) +
                    R"(","deletion_time":")" +
                    (isDeleted ? "2026-07-01T00:00:00Z"_ba : entry->second.end) +
                    R"(","destroyed":false}}}})"};
}

/// Returns the names below a directory. Names of directories end in a slash.
ScriptedResponse Kv2Server::list(const QByteArray &path) const
{
    const QByteArray directory = path.endsWith('/') ? path : path + '/';
    std::set<QByteArray> names;
    for (const auto &[name, entry] : m_entries) {
        if (!name.startsWith(directory))
            continue;
        const QByteArray rest = name.mid(directory.size());
        const qsizetype slash = rest.indexOf('/');
        names.insert(slash < 0 ? rest : rest.left(slash + 1));
    }
    if (names.empty())
        return {.status = 404, .body = "{\"errors\":[]}"};
    return {.body = "{\"data\":{\"keys\":[\"" +
                    QByteArrayList(names.begin(), names.end()).join("\",\"") + "\"]}}"};
}

ScriptedResponse Kv2Server::write(const QByteArray &path, const ScriptedRequest &request)
{
    const QByteArray &body = request.body;
    const QJsonObject wanted = QJsonDocument::fromJson(body).object();
    const QJsonValue cas = wanted.value(u"options"_s).toObject().value(u"cas"_s);
    const bool isPatch = request.method == "PATCH";
    if (isPatch && request.header("content-type") != "application/merge-patch+json")
        return vaultRefusal(415, "PATCH requires Content-Type of application/merge-patch+json");
    if (body.count('"') / 2 > maxTexts)
        return vaultRefusal(400,
                            "refused JSON input due to high complexity: exceeded maximum number of "
                            "strings");
    if (isPatch && content(path).isEmpty())
        return {.status = 404};
    Entry &entry = m_entries[path];
    // Like a mount with cas_required, it rejects writes without a version.
    if (!cas.isDouble())
        return vaultRefusal(400, "check-and-set parameter required for this call");
    if (cas.toInt() != entry.version)
        return vaultRefusal(400, "check-and-set parameter did not match the current version");
    const QByteArray data = memberJson(body, u"data"_s);
    put(path, isPatch ? mergedText(entry.json, data) : data);
    return {.body = "{\"data\":" + entry.metadataOf(entry.version, false).mid(11) + "}"};
}

} // namespace sb::test
