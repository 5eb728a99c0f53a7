// The words for each action of the audit trail. audit_sentences.cpp makes sentences of them.
#pragma once

#include <span>

#include <QStringView>

namespace sb::domain {

struct AuditPhrase
{
    QStringView action;
    /// What the actor did. It begins with the verb in the past and as an attempt: `gave|give`.
    /// Without these, it is a whole sentence about something that has happened.
    ///
    /// | `{it}`           | the name of the event's resource                                  |
    /// | `{request}`      | `a change of shop/db`                                             |
    /// | `{secret}`       | `shop/db`                                                         |
    /// | `{key}`, `{job}` | `PASSWORD`, `the job for a change of shop/db`                     |
    /// | `{store}`        | `the store eu`                                                    |
    /// | `{role:role_id}` | a member of the metadata, as a name of this kind. `word` is none. |
    /// | `{#count:key}`   | a member of the metadata, as a number: `2 keys`                   |
    QStringView words;
    /// `member` or `member=value`, or several of them joined by `&`. Besides the metadata, there
    /// are `status`, `by` and `on` for the types of actor and resource, `own` if both are the same,
    /// and `deed` for what a request does.
    QStringView condition = {};
};

/// An event gets the first phrase whose condition holds, and for which it has all members.
[[nodiscard]] std::span<const AuditPhrase> auditPhrases();

} // namespace sb::domain
