#include "console/app/object_search.h"

#include "console/app/main_window.h"
#include "console/requests/text/request_words.h"
#include "console/session/error_text.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/texts/secret_text.h"
#include "shared/api/access_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>
#include <array>

#include <QRegularExpression>
#include <QUrl>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr int maxOfOneKind = 8;
/// The newest requests are searched locally, so that results appear as the user types. Earlier
/// ones can be found on the Requests page.
constexpr int newestRequests = 500;
/// Ordinary words can look like a database user's name, so this limit keeps them from triggering a
/// search of the whole history.
constexpr int maxSearchPages = 3;
/// sbctl shows IDs shortened to this length.
constexpr qsizetype shortIdSize = 8;
constexpr std::chrono::milliseconds searchPause(150);

struct NamedKind
{
    NameDirectory::Kind kind;
    QString pageId;
    QString word;
};

std::vector<NamedKind> namedKinds()
{
    using Kind = NameDirectory::Kind;
    return {{Kind::Users, u"users"_s, tr("User")},
            {Kind::Projects, u"projects"_s, tr("Project")},
            {Kind::Policies, u"policies"_s, tr("Rule")},
            {Kind::Workflows, u"policies"_s, tr("Workflow")},
            {Kind::Roles, u"roles"_s, tr("Role")},
            {Kind::Agents, u"stores"_s, tr("Agent")}};
}

QString resultTitle(const QString &word, QStringList parts)
{
    parts.removeAll(QString());
    for (QString &part : parts)
        part = oneLine(part);
    return u"%1: %2"_s.arg(word, parts.join(u" · "_s));
}

QString requestResultTitle(const api::AccessRequest &request)
{
    return resultTitle(tr("Request"), {request.shownName(), labelOfRequestStatus(request.status),
                                       request.requesterName, request.justification});
}

/// Whether the search text looks like the name of a temporary database user. Those names have
/// several parts, one of which is random.
bool mayBeDatabaseUser(const QString &words)
{
    static const QRegularExpression name(uR"(\A(?=.*[-_])[\w-]{10,200}\z)"_s);
    return words.contains(name) && !core::uuidFromText(words);
}

/// A whole ID doesn't count, because it can be opened without a search.
bool mayBeShortId(const QString &words)
{
    return words.size() >= shortIdSize && core::uuidsBeginningWith(words) &&
           !core::uuidFromText(words);
}

bool hasIdPrefix(const api::AccessRequest &request, const QString &words)
{
    return core::toText(request.id).startsWith(words, Qt::CaseInsensitive);
}

bool needsServerSearch(const QString &words)
{
    return mayBeShortId(words) || mayBeDatabaseUser(words);
}

} // namespace

ObjectSearch::ObjectSearch(Session &session, MainWindow &window, CommandPalette &palette)
    : QObject(&palette), m_session(session), m_window(window), m_palette(palette), m_names(session)
{
    m_typing.setSingleShot(true);
    m_typing.setInterval(searchPause);
    connect(&palette, &CommandPalette::wordsChanged, this, &ObjectSearch::follow);
    connect(&m_typing, &QTimer::timeout, this, [this] {
        if (needsServerSearch(m_palette.words()))
            searchRequests({}, maxSearchPages);
        if (m_window.pageInfo(u"secrets"_s))
            fetchSecrets();
    });
    connect(&m_names, &NameDirectory::changed, this, &ObjectSearch::offer);
}

void ObjectSearch::follow()
{
    if (!std::exchange(m_hasLists, true))
        fetchLists();
    m_searchCall.cancel();
    m_foundRequests.clear();
    m_skippedOlderRequests = false;
    if (m_window.pageInfo(u"secrets"_s) || needsServerSearch(m_palette.words()))
        m_typing.start();
    offer();
}

void ObjectSearch::fetchLists()
{
    for (const NamedKind &each : namedKinds()) {
        if (m_window.pageInfo(each.pageId))
            m_names.refresh(each.kind);
    }
    m_session.requests().list({}, {.limit = newestRequests}, m_requestCall, [this](auto response) {
        if (response)
            m_requests = std::move(response->items);
        else
            m_problem = problemText(response.error());
        offer();
    });
}

void ObjectSearch::fetchSecrets()
{
    m_session.apis().inventory.secrets(
        {.search = m_palette.words(), .withKeys = true}, {.limit = maxOfOneKind}, m_secretCall,
        [this, words = m_palette.words()](auto response) {
            if (response) {
                m_secrets = std::move(response->items);
                m_secretWords = words;
                // Put an exact match first, because Enter opens the first result.
                std::ranges::stable_partition(m_secrets, [&](const api::DiscoveredSecret &secret) {
                    return secret.secretName == words;
                });
            } else {
                m_problem = problemText(response.error());
            }
            offer();
        });
}

void ObjectSearch::searchRequests(const QString &cursor, int pagesLeft)
{
    client::RequestFilter filter{.type = mayBeShortId(m_palette.words()) ? QString() : u"read"_s};
    filter.search = m_palette.words();
    m_session.requests().list(
        filter, {.limit = maxOfOneKind, .cursor = cursor}, m_searchCall,
        [this, pagesLeft](auto response) {
            if (!response) {
                if (response.error().kind != client::ApiError::Kind::Cancelled)
                    m_problem = problemText(response.error());
                return offer();
            }
            m_foundRequests = std::move(response->items);
            // Keep only the requests that matched by their ID or database user. Any other match
            // is covered by the local search of the newest requests.
            std::erase_if(m_foundRequests, [this](const api::AccessRequest &request) {
                if (hasIdPrefix(request, m_palette.words()))
                    return false;
                return !api::createsDatabaseUser(request) ||
                       hasAllWords(requestResultTitle(request), m_palette.words());
            });
            // The server only searches a limited number of requests per page, so an empty page may
            // be followed by matches.
            const bool mayBeOlder = m_foundRequests.empty() && !response->nextCursor.isEmpty();
            if (mayBeOlder && pagesLeft > 1)
                return searchRequests(response->nextCursor, pagesLeft - 1);
            m_skippedOlderRequests = mayBeOlder;
            offer();
        });
}

template <typename Objects, typename Title, typename Argument>
void ObjectSearch::collect(const QString &pageId, const Objects &objects, Title titleOf,
                           Argument argumentOf, std::vector<PaletteCommand> &found) const
{
    const PageInfo *page = m_window.pageInfo(pageId);
    const QString words = m_palette.words();
    if (!page || words.isEmpty())
        return;
    int count = 0;
    for (const auto &object : objects) {
        QString title = titleOf(object);
        if (words.size() >= shortIdSize && !title.contains(words) &&
            argumentOf(object).startsWith(words, Qt::CaseInsensitive))
            title += u" · "_s + words;
        if (!hasAllWords(title, words))
            continue;
        found.push_back({.title = title,
                         .icon = icon(page->icon),
                         .run = [&window = m_window, pageId, argument = argumentOf(object)] {
                             window.showPage(pageId, argument);
                         }});
        if (++count == maxOfOneKind)
            return;
    }
}

void ObjectSearch::collectLinked(std::vector<PaletteCommand> &found) const
{
    // Only the ID is taken from a link, so a link can never lead to another server.
    const QString words = m_palette.words();
    const QString linked = QUrl(words).path(QUrl::FullyEncoded);
    const auto id = core::uuidFromText(linked.section(u'/', -1, -1, QString::SectionSkipEmpty));
    if (!id)
        return;
    const bool isSecret = linked.contains("/secrets/"_L1);
    collect(
        isSecret ? u"secrets"_s : u"inbox"_s, std::array{*id},
        [&](const QUuid &) {
            return resultTitle(isSecret ? tr("Secret") : tr("Request"), {words});
        },
        [](const QUuid &each) { return core::toText(each); }, found);
}

void ObjectSearch::offer()
{
    std::vector<PaletteCommand> found;
    for (const NamedKind &each : namedKinds())
        collect(
            each.pageId, m_names.entries(each.kind),
            [&](const NameDirectory::Entry &entry) {
                return resultTitle(each.word, {entry.second});
            },
            [](const NameDirectory::Entry &entry) { return core::toText(entry.first); }, found);
    collect(
        u"secrets"_s, m_secrets,
        [this](const api::DiscoveredSecret &secret) {
            QString title =
                resultTitle(tr("Secret"), {secret.shownName(), secret.matchingKeys.join(u", "_s)});
            // The server also matches a secret's other names, but the palette only shows titles
            // that contain the search words, so append those words to the title.
            if (m_secretWords == m_palette.words() && !hasAllWords(title, m_secretWords))
                title += u" · "_s + m_secretWords;
            return title;
        },
        [](const api::DiscoveredSecret &secret) {
            return secretArgument(secret.id, secret.shownName());
        },
        found);
    const auto idOf = [](const api::AccessRequest &request) { return core::toText(request.id); };
    collect(u"inbox"_s, m_requests, requestResultTitle, idOf, found);
    // Don't list a recent request twice.
    std::erase_if(m_foundRequests, [this](const api::AccessRequest &request) {
        return hasIdPrefix(request, m_palette.words()) &&
               std::ranges::contains(m_requests, request.id, &api::AccessRequest::id);
    });
    collect(
        u"inbox"_s, m_foundRequests,
        [this](const api::AccessRequest &request) -> QString {
            return requestResultTitle(request) + u" · "_s + m_palette.words();
        },
        idOf, found);
    if (found.empty())
        collectLinked(found);
    const bool isSearching = m_typing.isActive() || m_secretCall.isRunning() ||
                             m_requestCall.isRunning() || m_searchCall.isRunning();
    const QString whenEmpty =
        m_problem.isEmpty() && m_skippedOlderRequests
            ? tr("No results. To search older requests, use sbctl request list --search.")
            : m_problem;
    m_palette.setObjects(std::move(found), isSearching ? tr("Searching…") : whenEmpty);
}

} // namespace sb::console

#include "moc_object_search.cpp"
