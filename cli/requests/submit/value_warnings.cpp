#include "cli/requests/submit/value_warnings.h"

#include "cli/terminal/terminal_text.h"
#include "shared/api/store_rules.h"
#include "shared/checks/pem_blocks.h"
#include "shared/checks/value_checks.h"
#include "shared/core/clock.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

QStringList valueWarnings(const QString &name, const core::SecretBytes &value)
{
    QStringList problems;
    QStringList facts;
    for (const api::ValueFinding &finding :
         checks::checkValue(name, value, core::SystemClock().now()))
        (finding.isProblem() ? problems : facts).append(finding.text);
    if (!facts.isEmpty())
        printError(terminalSafe(u"Note on the value of %1: %2"_s.arg(name, facts.join(u", "_s))));
    if (problems.isEmpty())
        return {};
    return QStringList{
        terminalSafe(u"Check the value of %1: %2"_s.arg(name, problems.join(u", "_s)))};
}

QStringList valueMistakes(const QString &providerType, const QString &name,
                          const core::SecretBytes &value)
{
    constexpr std::size_t standardParameterBytes = 4096;
    QStringList lines = valueWarnings(name, value);
    // Check this here, because the server accepts a value that is too large for the standard tier.
    // Only the agent knows a parameter's tier.
    if (providerType == "aws-params"_L1 && value.size() > standardParameterBytes)
        lines.append(terminalSafe(
            u"Check the value of %1: it's over 4,096 bytes, so the write will fail unless the "
            u"parameter is already in the advanced tier."_s.arg(name)));
    return lines;
}

QString nameOfValue(const RequestTarget &target, const QString &key)
{
    const client::RequestDraft &draft = target.draft;
    return api::isOfWholeSecret(draft.targetProviderType, draft.targetProviderConfig,
                                QStringList{key})
               ? target.name
               : key;
}

void confirmValues(Session &session, const Invocation &given, const QString &providerType,
                   const PatchValues &values,
                   const std::function<QString(const QString &key)> &nameOf)
{
    QStringList lines;
    std::vector<const core::SecretBytes *> all;
    for (const client::PatchValue &each : values.all()) {
        all.push_back(&each.value);
        if (!each.value.isEmpty())
            lines += valueMistakes(providerType, nameOf(each.keyName), each.value);
    }
    if (const auto key = checks::findMismatchedKey(all))
        lines.append(terminalSafe(u"Check the value of %1: %2"_s.arg(
            nameOf(values.all()[*key].keyName), checks::mismatchedKeyFinding({}).text)));
    confirmWarnings(session, given, lines, Concern::LikelyMistake);
}

} // namespace sb::cli
