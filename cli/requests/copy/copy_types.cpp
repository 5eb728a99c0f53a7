#include "cli/requests/copy/copy_types.h"

#include "cli/terminal/terminal_text.h"
#include "shared/api/rounded_numbers.h"
#include "shared/api/typed_value.h"
#include "shared/codec/value_hints.h"
#include "shared/core/quoted_list.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::ValueType;

namespace {

bool holdsOnlyText(const CopySide &side, CopyForm form)
{
    return form == CopyForm::Whole || api::holdsOnlyText(side.type(), {}, {});
}

/// Ends the command unless it makes no difference to treat the value as an ordinary string.
void checkTypeIsIrrelevant(const Copy &copy, const client::RevealedValue &revealed)
{
    const QString from = core::quoted(copy.source.target.name);
    const auto refuse = [](const QString &what) {
        stop(terminalSafe(what + u" Upgrade the agent, or set the value with “sbctl change”."_s),
             exit_codes::conflict);
    };
    if (copy.source.type() == api::typeWithUnencryptedValues &&
        copy.destination.type() == api::typeWithUnencryptedValues)
        refuse(u"The agent didn't report whether %1 is encrypted."_s.arg(from));
    if (!holdsOnlyText(copy.source, copy.sourceForm()) &&
        !holdsOnlyText(copy.destination, copy.destinationForm()) &&
        api::apparentTypeOf(revealed.value) != ValueType::String)
        refuse(u"The agent didn't report whether %1 in %2 is a string or another JSON type."_s.arg(
            core::quoted(revealed.keyName), from));
}

/// AWS stores a single value as either text or binary.
QString binaryWarning(const Copy &copy, const client::PatchValue &value)
{
    const CopySide &destination = copy.destination;
    const QString &form = destination.preview.secretForm;
    const QString key = core::quoted(value.keyName);
    const QString to = core::quoted(destination.target.name);
    const bool isBinary = form == "binary"_L1 || !codec::isPlainText(value.value.view());
    if (isBinary && form == "text"_L1)
        stop(
            terminalSafe(u"The value of %1 is binary, but %2 holds text. To convert that secret to "
                         u"binary, store its first binary value directly in AWS."_s.arg(key, to)),
            exit_codes::conflict);
    if (isBinary && form != "binary"_L1 && !destination.isNew())
        return u"The value of %1 is binary. The change will fail unless it creates %2 or "
               u"replaces a whole SecretBinary."_s.arg(key, to);
    if (isBinary != (copy.source.preview.secretForm == "binary"_L1))
        return u"The value of %1 will be stored as %2, which differs from the source."_s.arg(
            key, isBinary ? u"SecretBinary"_s : u"SecretString"_s);
    return {};
}

QString textWarning(const Copy &copy, const std::vector<client::PatchValue> &values)
{
    QStringList keys;
    for (const client::PatchValue &value : values) {
        if (!api::isString(value.type.value()))
            keys.append(value.keyName);
    }
    if (keys.isEmpty() || !holdsOnlyText(copy.destination, copy.destinationForm()))
        return {};
    return u"%1 can only hold text, so %2 will be written as JSON text."_s.arg(
        core::quoted(copy.destination.target.name), core::quotedList(keys));
}

/// Turns the values whose numbers the destination would round into strings, and returns a warning.
QString keepAllDigits(const Copy &copy, std::vector<client::PatchValue> &values)
{
    QStringList keys;
    for (client::PatchValue &value : values) {
        if (!api::isString(value.type.value()) &&
            api::wouldRoundNumber(copy.destination.type(), value.value.view())) {
            value.type = ValueType::String;
            keys.append(value.keyName);
        }
    }
    if (keys.isEmpty())
        return {};
    return u"%1 would round numbers with this many digits, so %2 will be written as text."_s.arg(
        core::quoted(copy.destination.target.name), core::quotedList(keys));
}

} // namespace

client::PatchValue copiedValue(const Copy &copy, client::RevealedValue revealed)
{
    if (!revealed.type)
        checkTypeIsIrrelevant(copy, revealed);
    return {.keyName = copy.renamed(QStringList{revealed.keyName}).first(),
            .value = std::move(revealed.value),
            .type = revealed.type.value_or(ValueType::String),
            .originalId = revealed.wrapId};
}

void omitNeedlessType(const Copy &copy, client::PatchValue &value)
{
    if (copy.destination.type() == api::typeWithUnencryptedValues &&
        copy.source.type() != api::typeWithUnencryptedValues &&
        (copy.destinationForm() == CopyForm::Whole ||
         api::apparentTypeOf(value.value) == ValueType::String))
        value.type.reset();
}

QStringList convertForDestination(const Copy &copy, std::vector<client::PatchValue> &values)
{
    QStringList warnings{textWarning(copy, values), keepAllDigits(copy, values)};
    if (copy.destination.isInAws() && copy.newKeys() == onlyValueKey)
        warnings.append(binaryWarning(copy, values.front()));
    for (client::PatchValue &value : values)
        omitNeedlessType(copy, value);
    warnings.removeAll(QString());
    for (QString &warning : warnings)
        warning = u"Warning: "_s + terminalSafe(warning);
    return warnings;
}

} // namespace sb::cli
