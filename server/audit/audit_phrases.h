// The wording for each audit action. audit_sentences.cpp turns these phrases into sentences.
#pragma once

#include <span>

#include <QStringView>

namespace sb::domain {

struct AuditPhrase
{
    QStringView action;
    /// What the actor did. It starts with two forms of the verb: the past tense, and the infinitive
    /// for a denied attempt, as in `gave|give`. A phrase without them is a complete sentence about
    /// something that happened. The placeholders are:
    ///
    /// | `{it}`           | the name of the event's resource                                  |
    /// | `{request}`      | `a change to shop/db`                                             |
    /// | `{secret}`       | `shop/db`                                                         |
    /// | `{key}`, `{job}` | `PASSWORD`, `the job for a change to shop/db`                     |
    /// | `{store}`        | `the store eu`                                                    |
    /// | `{role:role_id}` | a metadata member, as a name of that kind (`word`: as plain text) |
    /// | `{#count:key}`   | a metadata member, as a count: `2 keys`                           |
    QStringView words;
    /// When the phrase applies: `member` or `member=value`, or several of these joined by `&`.
    /// Besides the metadata members, a condition can test `status`, `by` (the actor's type), `on`
    /// (the resource's type), `own` (the actor is the resource) and `deed` (what a request does).
    QStringView condition = {};
};

/// Returns all phrases. An event uses the first one for its action whose condition is met and whose
/// placeholders it can fill.
[[nodiscard]] std::span<const AuditPhrase> auditPhrases();

} // namespace sb::domain
