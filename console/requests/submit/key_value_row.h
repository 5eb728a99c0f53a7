// One row of KeyValueEditor, for the files of that class.
#pragma once

#include "console/requests/submit/ask_fields.h"
#include "console/requests/submit/key_value_editor.h"
#include "console/requests/submit/random_value_fields.h"

#include <QComboBox>

namespace sb::console {

/// In the order of the row's list. `File` only asks for a file, and then becomes `Value`.
enum class KeyValueEditor::Kind { Value, Random, Asked, Removed, File };

struct KeyValueEditor::Row
{
    QWidget *widget = nullptr;
    QLineEdit *key = nullptr;
    PasswordField *typed = nullptr;
    QLabel *hints = nullptr;
    QComboBox *kinds = nullptr;
    RandomValueFields *wanted = nullptr;
    AskFields *whom = nullptr;
    QToolButton *remove = nullptr;
    QFrame *viewer = nullptr;
    /// Shows `held`, which may have several lines.
    SecretLines *shown = nullptr;
    /// Pasted or loaded value. It counts while nothing is typed, so typing by mistake loses
    /// nothing.
    std::optional<core::SecretBytes> held = {};
    QString origin = {};
    /// Why a pasted line gave no value.
    QString problem = {};
    /// The key for which the server has a value from the corrected request.
    QString keptKey = {};
    /// The key and whom the corrected request asks for it.
    std::optional<std::pair<QString, api::ValueAsk>> keptAsk = {};

    [[nodiscard]] bool is(Kind kind) const
    {
        return kinds->currentIndex() == static_cast<int>(kind);
    }

    void become(Kind kind) const { kinds->setCurrentIndex(static_cast<int>(kind)); }

    /// The server then keeps a value that has arrived while the form was open.
    [[nodiscard]] bool keepsAsk() const
    {
        return is(Kind::Asked) && keptAsk == std::pair(key->text(), whom->ask());
    }

    [[nodiscard]] bool takesNoValue() const
    {
        return is(Kind::Random) || is(Kind::Removed) || is(Kind::Asked);
    }

    [[nodiscard]] bool usesKept() const
    {
        return !keptKey.isEmpty() && key->text() == keptKey && typed->text().isEmpty() && !held &&
               !takesNoValue();
    }

    [[nodiscard]] bool usesHeld() const
    {
        return held && typed->text().isEmpty() && !takesNoValue();
    }

    [[nodiscard]] bool isUnused() const
    {
        return key->text().isEmpty() && typed->text().isEmpty() && !held && !takesNoValue();
    }
};

} // namespace sb::console
