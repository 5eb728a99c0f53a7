#include "cli/core/near_secrets.h"

#include "cli/core/own_permissions.h"
#include "cli/terminal/suggestion.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/typed_input.h"
#include "shared/contract/routes.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QJsonArray>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Fetches secrets for a suggestion. Suggestions are optional, so a failed call just returns an
/// empty list.
QJsonArray secretsForAdvice(Session &session, const client::Query &query)
{
    const auto page = session.tryGet(contract::pathOf(contract::routes::secrets), query);
    return page ? page->value[u"items"].toArray() : QJsonArray();
}

/// Returns all present secrets, or only those in the folder of `path` if there are too many. Never
/// returns a truncated list, which could lack the intended secret and lead us to suggest one from
/// another environment.
QJsonArray spellingCandidates(Session &session, const QString &path)
{
    namespace query = contract::query_names;
    // Stores without folders group their names with dashes.
    const QString folder = path.first(path.lastIndexOf(path.contains(u'/') ? u'/' : u'-') + 1);
    QStringList prefixes{QString(), folder};
    prefixes.removeDuplicates();
    for (const QString &prefix : prefixes) {
        client::Query filters{{query::status, u"present"_s}, {query::limit, u"1000"_s}};
        if (!prefix.isEmpty())
            filters.emplace_back(query::refPrefix, prefix);
        const auto page = session.tryGet(contract::pathOf(contract::routes::secrets), filters);
        if (!page)
            break;
        if (page->nextCursor.isEmpty())
            return page->value[u"items"].toArray();
    }
    return {};
}

} // namespace

QString nearSecretsText(Session &session, const QString &name)
{
    namespace query = contract::query_names;
    constexpr qsizetype maxNamed = 5;
    const api::NameParts parts = api::readSecretName(name).value_or(api::NameParts{.path = name});
    const QString plain = api::readTypedPath(parts).plain;
    if (plain.isEmpty())
        return {};
    QStringList names;
    for (const QJsonValue secret : secretsForAdvice(
             session,
             {{query::search, plain}, {query::withKeys, u"true"_s}, {query::status, u"present"_s}}))
        names.append(core::quoted(secret[u"secret_name"].toString()));
    if (names.size() > maxNamed)
        names = names.first(maxNamed) << u"another secret (see “sbctl secrets”)"_s;
    if (!names.isEmpty())
        return terminalSafe(u" Did you mean %1?"_s.arg(core::alternatives(names)));
    for (const QJsonValue secret : spellingCandidates(session, parts.path))
        names << secret[u"secret_name"].toString() << secret[u"secret_ref"].toString();
    // Vault's API paths have `data/` after the mount, so try the name without it.
    if (const QString rest = plain.section(u'/', 1);
        plain.startsWith("data/"_L1) && names.contains(rest))
        return terminalSafe(u" Did you mean %1?"_s.arg(core::quoted(rest)));
    return didYouMean(name, names);
}

QString nearFolderText(Session &session, const QString &path)
{
    if (!path.endsWith(u'/'))
        return {};
    QStringList folders;
    for (const QJsonValue secret : spellingCandidates(session, path.chopped(1))) {
        const QString ref = secret[u"secret_ref"].toString();
        folders.append(ref.first(ref.lastIndexOf(u'/') + 1));
    }
    folders.removeDuplicates();
    // Don't suggest `path` itself, which may exist in another store.
    folders.removeAll(path);
    return didYouMean(path, folders);
}

QString checkedPrefix(Session &session, const QString &prefix)
{
    const auto covers = [&](const api::NameParts &reading) {
        const QJsonArray found =
            secretsForAdvice(session, {{contract::query_names::refPrefix, reading.path},
                                       {contract::query_names::limit, u"20"_s}});
        return std::any_of(found.begin(), found.end(), [&](const QJsonValue &secret) {
            return !reading.mount || secret[u"provider_config"][u"kvMount"] == *reading.mount;
        });
    };
    const api::NameParts typed{.path = prefix};
    std::vector<api::NameParts> guesses = api::readTypedPath(typed).guesses;
    std::erase_if(guesses,
                  [&](const api::NameParts &one) { return one == typed || one.path.isEmpty(); });
    const auto me = [&] { return session.get(contract::pathOf(contract::routes::me)).value; };
    if (guesses.empty() || !mayList(contract::routes::secrets, me) || covers(typed))
        return prefix;
    if (const auto suggestion = std::ranges::find_if(guesses, covers); suggestion != guesses.end())
        printError(terminalSafe(u"Warning: No known path starts with %1. Did you mean %2?"_s.arg(
            core::quoted(prefix), core::quoted(suggestion->path))));
    return prefix;
}

} // namespace sb::cli
