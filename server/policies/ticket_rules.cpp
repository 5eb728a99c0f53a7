#include "server/policies/ticket_rules.h"

#include <QRegularExpression>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Wraps the pattern in limits on time and memory. Requesters control the text, and a pattern such
/// as `(a+)+b` could take years to search it. PCRE2 resets its step count at each start position,
/// so we anchor the match at a single start and use `\K` to drop the text before the ticket. JIT is
/// off because it counts steps differently and has no memory limit.
QRegularExpression boundedSearch(const QString &pattern)
{
    return QRegularExpression(
        uR"((*NO_JIT)(*LIMIT_MATCH=250000)(*LIMIT_HEAP=8192)(*NOTEMPTY)\A(?s:.*?)\K(?:)"_s +
        pattern + u')');
}

QString ticketAdvice(const Snapshot &rules)
{
    const QString &hint = rules.justificationHint;
    if (hint.isEmpty())
        return u"Add one that matches “%1”."_s.arg(rules.justificationPattern);
    return hint.back().isLetterOrNumber() ? QString(hint + u'.') : hint;
}

} // namespace

QString validateTicketPattern(const QString &pattern)
{
    // Compile the pattern on its own too, so that it can't close the group that boundedSearch()
    // wraps it in.
    for (const QRegularExpression &search : {QRegularExpression(pattern), boundedSearch(pattern)}) {
        if (!search.isValid())
            return u"must be a valid regular expression: "_s + search.errorString();
    }
    return {};
}

core::Result<QString> ticketIn(const QString &justification, const Snapshot &rules)
{
    if (rules.justificationPattern.isEmpty())
        return QString();
    const auto match = boundedSearch(rules.justificationPattern).match(justification);
    if (match.hasMatch())
        return match.captured();
    const QString fault = match.isValid() ? u"The reason must include a ticket number. "_s
                                          : u"The search for a ticket number timed out. Put the "
                                            u"ticket number at the start of the reason. "_s;
    return core::failure(core::ErrorCode::InvalidValue, fault + ticketAdvice(rules),
                         u"/justification"_s);
}

} // namespace sb::domain
