#include "cli/core/named_objects.h"

#include "cli/core/near_secrets.h"
#include "cli/core/value_text.h"
#include "cli/terminal/suggestion.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/secret_name.h"
#include "shared/api/typed_input.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QJsonDocument>
#include <QUrl>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

QByteArray textOf(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

QJsonObject objectOf(const client::DocumentResponse &response)
{
    return response.document ? response.document->root().toQJson().toObject() : QJsonObject();
}

QString onePath(const ObjectRoutes &routes, const QString &id)
{
    return contract::pathOf(routes.one, {id});
}

void addMatch(client::ApiCall &call, const QByteArray &entityTag)
{
    if (!entityTag.isEmpty())
        call.headers.emplace_back("If-Match", entityTag);
}

/// Maximum number of objects to list in an error.
constexpr qsizetype maxListed = 5;

/// Normalizes a name to Unicode NFC. The server also treats names as equal if they match in this
/// form.
QString composed(const QString &name)
{
    return name.normalized(QString::NormalizationForm_C);
}

/// Returns a page's items. The list of secrets is an object with `items` instead of an array.
QJsonArray itemsOf(const QJsonValue &page)
{
    return page.isObject() ? page[u"items"].toArray() : page.toArray();
}

QString idOf(const QJsonValue &object)
{
    return object[u"id"].toString();
}

using Objects = std::vector<QJsonValue>;

/// Returns the objects with exactly this name or, failing that, those that match after Unicode
/// normalization.
Objects objectsNamed(Session &session, const QString &path, const ObjectRoutes &routes,
                     const QString &text)
{
    // Names never contain control characters, and the server would reject them in a URL.
    if (std::any_of(text.begin(), text.end(),
                    [](QChar letter) { return letter.category() == QChar::Other_Control; }))
        return Objects();
    client::Query filters;
    if (!routes.nameFilter.isEmpty())
        filters.emplace_back(routes.nameFilter, text);
    const auto list = fetchAll(session, path, filters);
    // The server stores email addresses in lowercase.
    const QString name = routes.nameMember == "email"_L1 ? text.toLower() : text;
    Objects equal;
    Objects alike;
    for (const QJsonValue &object : list) {
        const QString own = object[routes.nameMember].toString();
        if (own == name)
            equal.push_back(object);
        else if (composed(own) == composed(name))
            alike.push_back(object);
    }
    return equal.empty() ? alike : equal;
}

/// Returns the objects whose ids begin with `text`.
Objects objectsWithIdPrefix(Session &session, const QString &path, const ObjectRoutes &routes,
                            const QString &text)
{
    client::Query filters;
    if (routes.hasIdFilter)
        filters.emplace_back(contract::query_names::idPrefix, text);
    Objects found;
    const auto addMatches = [&](const QJsonArray &list) {
        for (const QJsonValue &object : list) {
            const QString id = idOf(object);
            if (id.startsWith(text, Qt::CaseInsensitive) && !std::ranges::contains(found, id, idOf))
                found.push_back(object);
        }
    };
    addMatches(fetchAll(session, path, filters));
    if (!routes.alsoByIdPrefix)
        return found;
    const auto others =
        session.get(contract::pathOf(routes.alsoByIdPrefix), filters).value.toArray();
    addMatches(others);
    // A set has the ID of its first member, which may be in neither list.
    for (const QJsonValue &member : others)
        addMatches(QJsonArray{member[u"set"]});
    return found;
}

/// Returns the ID if `found` has exactly one object. Otherwise prints `problem` and the candidates,
/// and ends the command.
QString idOfSingleMatch(const Objects &found, const ObjectRoutes &routes, const QString &problem)
{
    if (found.size() == 1)
        return idOf(found.front());
    printError(problem);
    for (std::size_t at = 0; at < std::min<std::size_t>(found.size(), maxListed); ++at) {
        QStringList facts{idOf(found[at])};
        for (const QString &member : routes.description)
            facts.append(plainText(memberOf(found[at], member)));
        facts.removeAll(QString());
        printError(u"  "_s + terminalSafe(facts.join(u"  "_s)));
    }
    if (std::ssize(found) > maxListed)
        printError(u"  and %1 more"_s.arg(std::ssize(found) - maxListed));
    throw Stop{exit_codes::usage};
}

QString pluralOf(const QString &noun)
{
    return noun.endsWith(u'y') ? noun.chopped(1) + u"ies"_s : noun + u's';
}

/// Suggests a similar name from the first page of the list.
QString suggestionFor(Session &session, const QString &path, const ObjectRoutes &routes,
                      const QString &text)
{
    if (routes.hasSecretNames)
        return nearSecretsText(session, text);
    const QString &member = routes.nameMember;
    if (const QString pasted = api::validateTypedAddress(text);
        member == "email"_L1 && !pasted.isEmpty())
        return u" The name %1."_s.arg(pasted);
    const auto page = session.tryGet(path, {{u"limit"_s, u"1000"_s}});
    QStringList names;
    if (!page)
        return {};
    for (const QJsonValue &object : itemsOf(page->value))
        names.append(object[member].toString());
    return didYouMean(text, names);
}

/// Returns the ID of the secret named `text`. `withPath` has the secrets whose path is `text`.
/// Returns an empty string if the caller should choose from those instead. Ends the command if
/// `text` could be either a name or another secret's path.
QString idOfSecretName(Session &session, const QString &text, Objects withPath)
{
    const auto response = session.tryGet(contract::pathOf(contract::routes::secretNames),
                                         {{contract::query_names::secretName, text}});
    const bool isPlain = api::isPlainPath(text);
    if (!response) {
        if (response.error().isTransient() || response.error().isForeign())
            throw Stop{session.reportError(response.error())};
        if (response.error().status == 422 && !isPlain && withPath.empty())
            stop(terminalSafe(response.error().error.message), exit_codes::notFound);
        return {};
    }
    const QJsonValue &secret = response->value;
    QString id = secret[u"secret_id"].toString();
    if (id.isEmpty() || withPath.empty())
        return id;
    if (std::ranges::contains(withPath, id, idOf))
        return secret[u"secret_name"].toString() == text ? id : QString();
    // If the name's mount is unknown, it may come from a request that meant any of the secrets in
    // `withPath`.
    if (isPlain && secret[u"location"][u"kv_mount"].isUndefined())
        return {};
    withPath.emplace_back(QJsonObject{{u"id"_s, id}, {u"secret_name"_s, secret[u"secret_name"]}});
    return idOfSingleMatch(
        withPath, secretRoutes,
        u"“%1” is the name of one secret and the path of another. Use the ID instead:"_s.arg(
            terminalSafe(text)));
}

} // namespace

QJsonArray fetchAll(Session &session, const QString &path, const client::Query &filters)
{
    QJsonArray all;
    client::Query query = filters;
    query.emplace_back(u"limit"_s, u"1000"_s);
    for (;;) {
        const auto page = session.get(path, query);
        if (!page.value.isArray() && !page.value[u"items"].isArray())
            stop(u"The response is not a list. A proxy or another service responded instead of the "
                 u"server."_s,
                 exit_codes::unavailable);
        for (const QJsonValue &element : itemsOf(page.value))
            all.append(element);
        if (page.nextCursor.isEmpty())
            return all;
        query = filters;
        query.emplace_back(u"limit"_s, u"1000"_s);
        query.emplace_back(u"cursor"_s, page.nextCursor);
    }
}

QString idInLink(const ObjectRoutes &routes, const QString &text)
{
    const QUrl url(text, QUrl::StrictMode);
    const QStringList parts = url.path().split(u'/', Qt::SkipEmptyParts);
    const bool isLink = (url.scheme() == "https"_L1 || url.scheme() == "http"_L1) &&
                        parts.size() >= 2 && parts[parts.size() - 2] == pluralOf(routes.noun) &&
                        core::uuidFromText(parts.last());
    return isLink ? parts.last() : QString();
}

QString lookUpIdIn(Session &session, const QString &path, const ObjectRoutes &routes,
                   const QString &given)
{
    // Pasted names often end in a tab or a space, but names on the server never do.
    const QString text = given.trimmed();
    if (core::uuidFromText(text))
        return text;
    if (QString id = idInLink(routes, text); !id.isEmpty())
        return id;
    const bool isIdPart = text.size() >= minIdPartLength && core::uuidsBeginningWith(text);
    const bool hasNames = !routes.nameMember.isEmpty();
    if (!hasNames && !isIdPart)
        stop(u"“%1” is not a valid %2 ID. Enter at least the first %3 characters."_s.arg(
            terminalSafe(text), routes.noun, QString::number(minIdPartLength)));
    const QString nouns = pluralOf(routes.noun);
    if (hasNames) {
        const auto found = objectsNamed(session, path, routes, text);
        if (QString id = routes.hasSecretNames ? idOfSecretName(session, text, found) : QString();
            !id.isEmpty())
            return id;
        if (!found.empty())
            return idOfSingleMatch(
                found, routes,
                u"%1 %2 are named “%3”. Use %4:"_s.arg(
                    QString::number(found.size()), nouns, terminalSafe(text),
                    routes.hasSecretNames ? u"the full name or the ID"_s : u"the ID"_s));
    }
    if (isIdPart) {
        const auto found = objectsWithIdPrefix(session, path, routes, text);
        if (!found.empty())
            return idOfSingleMatch(
                found, routes,
                u"%1 %2 have IDs that start with “%3”. Enter more characters:"_s.arg(
                    QString::number(found.size()), nouns, terminalSafe(text)));
    }
    stop(u"Could not find %1 “%2”.%3"_s.arg(routes.noun, terminalSafe(text),
                                            hasNames ? suggestionFor(session, path, routes, text)
                                                     : QString()),
         exit_codes::notFound);
}

QString lookUpId(Session &session, const ObjectRoutes &routes, const QString &text)
{
    return lookUpIdIn(session, contract::pathOf(routes.all), routes, text);
}

QString lookUpUser(Session &session, const QString &text)
{
    if (text != "me"_L1)
        return lookUpId(session, userRoutes, text);
    const auto me = session.get(contract::pathOf(contract::routes::me));
    return idOf(me.value);
}

QString lookUpEnvironment(Session &session, const QString &text)
{
    const qsizetype slash = text.indexOf(u'/');
    // Without a project, the text can only be an id.
    if (slash <= 0) {
        ObjectRoutes nameless = environmentRoutes;
        nameless.nameMember.clear();
        if (text.size() < minIdPartLength || !core::uuidsBeginningWith(text))
            stop(u"“%1” is not a valid environment. Use the format project/environment."_s.arg(
                terminalSafe(text)));
        return lookUpId(session, nameless, text);
    }
    const auto project = lookUpId(session, projectRoutes, text.first(slash));
    return lookUpIdIn(session, contract::pathOf(contract::routes::projectEnvironments, {project}),
                      environmentRoutes, text.sliced(slash + 1));
}

QString lookUpRequest(Session &session, const QString &text)
{
    if (!text.isEmpty())
        return lookUpId(session, requestRoutes, text);
    const auto me = lookUpUser(session, u"me"_s);
    const auto newest =
        session.get(contract::pathOf(contract::routes::requests),
                    {{contract::query_names::requesterId, me}, {u"limit"_s, u"1"_s}});
    const QString id = idOf(newest.value[0]);
    if (id.isEmpty())
        stop(u"You don't have any requests."_s, exit_codes::notFound);
    return id;
}

QString lookUpAskingRequest(Session &session, const QString &text)
{
    // A shorter prefix could also match a different request.
    constexpr qsizetype listedIdPart = 8;
    if (text.size() >= listedIdPart && !core::uuidFromText(text)) {
        const auto wanted = session.tryGet(contract::pathOf(contract::routes::wantedValues));
        if (!wanted && wanted.error().isForeign())
            throw Stop{session.reportError(wanted.error())};
        for (const QJsonValue &value : wanted ? wanted->value.toArray() : QJsonArray()) {
            if (QString id = value[u"request_id"].toString(); id.startsWith(text.toLower()))
                return id;
        }
    }
    return lookUpId(session, requestRoutes, text);
}

QJsonObject withProjectId(Session &session, QJsonObject rules)
{
    const QString idMember = u"project_id"_s;
    const QString nameMember = u"project"_s;
    if (rules.contains(idMember) && rules.contains(nameMember))
        stop(u"Use either project or project_id, not both."_s);
    if (rules.contains(nameMember))
        rules.insert(idMember, rules.take(nameMember));
    if (!rules.contains(idMember))
        return rules;
    const auto id = lookUpId(session, projectRoutes, rules.value(idMember).toString());
    rules.insert(idMember, id);
    return rules;
}

NamedObject lookUp(Session &session, const ObjectRoutes &routes, const QString &text)
{
    const auto id = lookUpId(session, routes, text);
    const auto response = session.exchange({.path = onePath(routes, id)});
    return NamedObject{.object = objectOf(response), .entityTag = response.entityTag};
}

QJsonObject createObject(Session &session, const ObjectRoutes &routes, const QJsonObject &object)
{
    client::ApiCall call{
        .method = "POST", .path = contract::pathOf(routes.all), .body = textOf(object)};
    call.headers.emplace_back("Idempotency-Key", client::makeIdempotencyKey().toLatin1());
    const auto response = session.exchange(std::move(call));
    return objectOf(response);
}

QJsonObject replaceObject(Session &session, const QString &path, const QJsonObject &object,
                          const QByteArray &entityTag)
{
    client::ApiCall call{.method = "PUT", .path = path, .body = textOf(object)};
    addMatch(call, entityTag);
    call.headers.emplace_back("Prefer", "return=representation");
    const auto response = session.exchange(std::move(call));
    return objectOf(response);
}

QJsonObject deleteObject(Session &session, const ObjectRoutes &routes, const NamedObject &object)
{
    client::ApiCall call{.method = "DELETE", .path = onePath(routes, object.id())};
    addMatch(call, object.entityTag);
    call.headers.emplace_back("Prefer", "return=representation");
    return objectOf(session.exchange(std::move(call)));
}

void warn(const QJsonValue &findings)
{
    for (const QJsonValue &finding : findings.toArray()) {
        const QString policy = finding["policy_name"_L1].toString();
        const QString about = policy.isEmpty() ? QString() : u"policy “%1”: "_s.arg(policy);
        printError(terminalSafe(u"Warning: "_s + about + finding["detail"_L1].toString()));
    }
}

} // namespace sb::cli
