// Detects invisible characters (Unicode property Default_Ignorable_Code_Point). Some writing
// systems and emoji need them. Anywhere else, they only make two different strings look the same.
#pragma once

#include <QString>
#include <QStringView>

namespace sb::domain {

/// Returns whether the text contains more than white space, control characters and invisible
/// characters.
bool isVisible(QStringView text);

/// Returns an error that names the first invisible character that has no effect, or an empty
/// string. Joiners are allowed in the writing systems and emoji that need them. Variation selectors
/// are allowed after characters that have variants.
QString validateVisible(QStringView text);

} // namespace sb::domain
