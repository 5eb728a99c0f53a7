// One row of KeyValueEditor, for the files of that class.
#pragma once

#include "console/requests/submit/ask_fields.h"
#include "console/requests/submit/key_value_editor.h"
#include "console/requests/submit/random_value_fields.h"

namespace sb::console {

struct KeyValueEditor::Row
{
    QWidget *widget = nullptr;
    QLineEdit *key = nullptr;
    PasswordField *typed = nullptr;
    QLabel *hints = nullptr;
    /// Checked if the agent makes the value.
    QToolButton *random = nullptr;
    RandomValueFields *wanted = nullptr;
    /// Checked if the key is removed from the secret.
    QToolButton *removal = nullptr;
    /// Checked if somebody else enters the value.
    QToolButton *ask = nullptr;
    AskFields *whom = nullptr;
    QToolButton *file = nullptr;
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

    /// The server then keeps a value that has arrived while the form was open.
    [[nodiscard]] bool keepsAsk() const
    {
        return ask->isChecked() && keptAsk == std::pair(key->text(), whom->ask());
    }

    [[nodiscard]] bool takesNoValue() const
    {
        return random->isChecked() || removal->isChecked() || ask->isChecked();
    }

    /// Leaves at most this one of the buttons checked that stand for a value.
    void uncheckKindsBut(const QToolButton *kept = nullptr) const
    {
        for (QToolButton *kind : {random, ask, removal}) {
            if (kind != kept)
                kind->setChecked(false);
        }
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
