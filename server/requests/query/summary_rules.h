// Short descriptions of a request for inboxes and notifications. They contain no placeholders.
#pragma once

#include "shared/api/access_request.h"

#include <vector>

namespace sb::domain {

/// Returns the name to use for a person in a sentence.
QString shortName(const QString &name, const QString &email);
/// Returns e.g. `change 2 keys`.
QString actionText(const api::AccessRequest &request);
/// Returns the action with the preposition that precedes the secret's name, e.g. `change 2 keys
/// in`.
QString actionBeforeName(const api::AccessRequest &request);
/// Returns `delete`, `restore` or `change`. Each also works as a verb.
QString nounOfPatch(const api::AccessRequest &request);

/// Returns e.g. `shop/prod`, omitting any part that the request doesn't have.
QString environmentText(const api::AccessRequest &request, QStringView projectName);

/// Returns the request's summary. For an open request, the warnings and expected key changes must
/// already be set.
api::RequestSummary summaryOf(const api::AccessRequest &request, core::Timestamp now);

/// Adds the tag for a temporary database user that should be gone, but may still work.
void addUnremovedUserTag(api::RequestSummary &summary);

/// Collects the members of a set one at a time, and summarizes them together.
class SetSummary
{
public:
    /// The member must be complete enough for summaryOf(). Add the oldest member first.
    void add(const api::AccessRequest &member, core::Timestamp now);
    /// Returns the summary for the list entry `entry`, whose `set` must be filled in.
    [[nodiscard]] api::RequestSummary describe(const api::AccessRequest &entry) const;

private:
    QStringList m_names;
    std::vector<api::RequestTag> m_tags;
    qsizetype m_newKeys = 0;
    int m_urgency = 0;
};

} // namespace sb::domain
