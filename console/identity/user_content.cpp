// The detail pane for a user: roles, known values, sessions, tokens and trusts.
#include "console/identity/known_values.h"
#include "console/identity/people.h"
#include "console/identity/trusts.h"
#include "console/style/time_text.h"
#include "console/texts/permission_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;
using api::User;

namespace {

Section grantSection(Session &session, const User &user, ObjectPage &page)
{
    const auto grants = loadAll<api::UserRole>(
        page, u"grants"_s,
        callOf(session, &BrokerApis::roles, &client::RoleApi::grantsOf, user.id));
    Section section{.name = u"userRoles"_s, .title = tr("Roles"), .text = grants.text};
    if (!grants)
        return section;
    for (api::UserRole grant : grants->items) {
        grant.userEmail = user.email;
        const auto role = page.names().role(grant.roleId);
        const QString place = grantPlace(grant.scope, page.names());
        CardLine line{.name = tr("Role"),
                      .badge = {.icon = u"roles"_s},
                      .title = role ? grantSentence(*role, grant.scope, place)
                                    : tr("Has a role %1").arg(place),
                      .actions = grantLinks(session, page, grant)};
        if (role)
            line.note.addLink(oneLine(role->name), page.linkTo(u"roles"_s, core::toText(role->id)));
        line.note.addItem(grantTerm(grant));
        if (role && !role->workflowText.isEmpty())
            line.note.add(u'\n' + oneLine(role->workflowText));
        section.lines.push_back(line);
    }
    if (section.lines.empty())
        section.text = tr("Without a role, this user can sign in but cannot do anything else.");
    return section;
}

/// Returns a section that only links to the known-values report. The server audits every view of
/// the report, so it isn't fetched just because a user is selected.
Section knownValueSection(const PageContext &context, const User &user, ObjectPage &page)
{
    Section section{.name = u"known"_s,
                    .title = tr("Known values"),
                    .text = tr("You do not have permission to see which values this user knows. An "
                               "auditor can see them.")};
    if (!seesKnownValues(context.session))
        return section;
    section.text = tr("When someone leaves, replace the values they know. Viewing this list is "
                      "recorded in the audit trail.");
    section.action = {.name = u"knownValues"_s,
                      .text = tr("Show known values…"),
                      .run = page.opening(std::bind_front(showKnownValues, context, user)),
                      .what =
                          tr("List the values this user knows and whether they are still in use")};
    return section;
}

/// Returns a section with one line for each of the record's objects, with the record's actions as
/// links.
template <typename T>
Section listSection(const QString &name, const QString &title, const Record<T> &record,
                    CardLine (*lineOf)(const T &), ObjectPage &page)
{
    const auto list = loadAll<T>(page, name, record.list);
    Section section{.name = name, .title = title, .text = list.text};
    if (!record.creation.name.isEmpty())
        section.action = page.actionFor(T(), record.creation);
    if (!list)
        return section;
    section.exportAll = page.exporting(record.many, record.columns, list->items);
    for (const T &object : list->items) {
        CardLine line = lineOf(object);
        for (const RecordAction<T> &action : record.actions) {
            if (action.isPossible && !action.isPossible(object))
                continue;
            if (action.isForAll)
                section.action = page.actionFor(T(), action);
            else
                line.actions.push_back(page.actionFor(object, action));
        }
        section.lines.push_back(line);
    }
    if (section.lines.empty())
        section.text = tr("None. %1").arg(record.empty.detail);
    return section;
}

QString lastUseText(const std::optional<core::Timestamp> &time)
{
    return time ? tr("used %1").arg(relativeText(*time)) : tr("never used");
}

CardLine sessionLine(const api::UserSession &session)
{
    return {
        .name = tr("Session"),
        .title = oneLine(programText(session)),
        .note = Sentence(session.address)
                    .addItem(tr("signed in %1").arg(relativeText(session.createdAt)))
                    .addItem(session.method ? tr("with %1").arg(methodText(session)) : QString()),
        .aside = session.isCurrent ? tr("this session")
                                   : lastUseText(session.lastUsedAt.value_or(session.createdAt))};
}

CardLine tokenLine(const api::ApiToken &token)
{
    const bool isExpired = token.expiresAt <= currentTime();
    return {.name = tr("API token"),
            .title = oneLine(token.name),
            .note = Sentence(token.hasAllPermissions ? tr("All of the user's permissions")
                                                     : permissionsText(token.permissions))
                        .addItem(isExpired ? QString()
                                           : tr("expires %1").arg(relativeText(token.expiresAt))),
            .aside = lastUseText(token.lastUsedAt),
            .status = {isExpired ? tr("Expired") : QString()}};
}

CardLine trustLine(const api::Trust &trust)
{
    return {.name = tr("Trust"),
            .title = oneLine(trust.name),
            .note =
                Sentence(oneLine(trust.issuer))
                    .addItem(oneLine(api::claimsText(trust.claims)))
                    .addItem(trust.permissions ? permissionsText(*trust.permissions) : QString()),
            .aside = lastUseText(trust.lastUsedAt)};
}

} // namespace

std::vector<Chip> userChips(const User &user)
{
    std::vector<Chip> chips;
    if (!user.enabled)
        chips.push_back({tr("Disabled")});
    else if (user.lockedUntil)
        chips.push_back({tr("Locked"), Tone::Bad});
    if (user.isService())
        chips.push_back({tr("Service account")});
    return chips;
}

DetailContent userContent(const PageContext &context, const User &user, ObjectPage &page)
{
    Session &session = context.session;
    DetailContent content{
        .title = oneLine(user.name()),
        .chips = userChips(user),
        .line = user.displayName.isEmpty() ? QString() : oneLine(user.email),
        .sections = {grantSection(session, user, page), knownValueSection(context, user, page)},
        .details = {
            {tr("Email"), user.email},
            {tr("Last sign-in"), user.lastLoginAt ? exactText(*user.lastLoginAt) : tr("never")},
            {tr("Created"), exactText(user.createdAt)}}};
    const QString seen = user.lastLoginAt ? tr("signed in %1").arg(relativeText(*user.lastLoginAt))
                                          : tr("never signed in");
    content.line.addItem(content.line.text.isEmpty() ? withCapitalStart(seen) : seen);
    content.line.addItem(user.hasSecondFactor ? tr("second factor enabled") : QString());
    if (user.enabled && user.lockedUntil)
        content.notes.push_back(
            {Tone::Bad, tr("Too many incorrect passwords. The account will unlock %1.")
                            .arg(relativeText(*user.lockedUntil))});
    if (!user.isService())
        content.sections.push_back(listSection(u"userSessions"_s, tr("Sessions"),
                                               sessions(session, user.id, oneLine(user.email)),
                                               sessionLine, page));
    if (user.isService() || user.id == session.user().id)
        content.sections.push_back(
            listSection(u"userTokens"_s, tr("API tokens"), tokens(session, user), tokenLine, page));
    else
        content.sections.push_back(
            {.name = u"userTokens"_s,
             .title = tr("API tokens"),
             .text =
                 tr("Only this person can see their tokens. Disabling the user revokes them.")});
    if (user.isService())
        content.sections.push_back(
            listSection(u"userTrusts"_s, tr("Trusts"), trusts(session, user), trustLine, page));
    return content;
}

} // namespace sb::console
